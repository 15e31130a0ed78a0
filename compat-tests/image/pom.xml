<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ottla-image-tests</artifactId>
  <name>Ottla :: image-tests</name>
  <description>Tests of the container image, which Testcontainers starts in place of Kafka's.</description>

  <properties>
    <!-- The socket of a Docker-compatible engine. If nothing answers there, the tests start Podman. -->
    <image.tests.engine>unix://${project.build.directory}/engine.sock</image.tests.engine>
    <!-- The tests write their results for the compatibility matrix into this folder. -->
    <matrix.folder>${project.build.directory}/matrix</matrix.folder>
  </properties>

  <dependencies>
    <!-- The image is built from the distribution. This dependency only sets the order of the build. -->
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>ottla-distribution</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>ottla-compat-tests</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers-kafka</artifactId>
      <version>${testcontainers.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- A test gives Prometheus' JMX exporter to the broker as an agent. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>fetch-exporter</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifact>io.prometheus.jmx:jmx_prometheus_javaagent:${jmx-exporter.version}</artifact>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- All tests share one engine and one image. -->
          <forkCount>1</forkCount>
        </configuration>
        <executions>
          <!-- The tests need the packaged broker, which `mvn test` does not build. -->
          <execution>
            <id>default-test</id>
            <phase>integration-test</phase>
            <configuration>
              <systemPropertyVariables>
                <ottla.root>${maven.multiModuleProjectDirectory}</ottla.root>
                <matrix.folder>${matrix.folder}</matrix.folder>
                <testcontainers.version>${testcontainers.version}</testcontainers.version>
              </systemPropertyVariables>
              <environmentVariables>
                <!-- These make Testcontainers use only the socket above. -->
                <DOCKER_HOST>${image.tests.engine}</DOCKER_HOST>
                <TESTCONTAINERS_DOCKER_CLIENT_STRATEGY>org.testcontainers.dockerclient.EnvironmentAndSystemPropertyClientProviderStrategy</TESTCONTAINERS_DOCKER_CLIENT_STRATEGY>
                <!-- Testcontainers' cleanup container would have to be downloaded. The tests clean up themselves. -->
                <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
                <TESTCONTAINERS_CHECKS_DISABLE>true</TESTCONTAINERS_CHECKS_DISABLE>
                <!-- By default, Testcontainers would use the address of Podman's bridge. -->
                <TESTCONTAINERS_HOST_OVERRIDE>127.0.0.1</TESTCONTAINERS_HOST_OVERRIDE>
                <CONTAINERS_CONF>${project.basedir}/src/test/resources/containers.conf</CONTAINERS_CONF>
              </environmentVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
