<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ottla-applications</artifactId>
  <packaging>pom</packaging>
  <name>Ottla :: applications</name>
  <description>Frameworks for Kafka, each with the version of the Kafka clients that its release requires.</description>

  <modules>
    <module>spring</module>
    <module>spring-boot</module>
    <module>streams</module>
    <module>connect</module>
    <module>reactor</module>
    <module>vertx</module>
    <module>camel</module>
    <module>flink</module>
  </modules>

  <properties>
    <compat.targets>ottla</compat.targets>
    <!-- The framework's version in the compatibility matrix. Each module sets it. -->
    <application.version>unknown</application.version>
  </properties>

  <dependencies>
    <!-- Starts the brokers, and has the base classes of tests that run on Ottla and on Kafka. -->
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>ottla-compat-tests</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>ottla-compat-tests</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- The tests start Ottla and Kafka as separate programs. These dependencies only set the order of the build. -->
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
      <artifactId>ottla-reference</artifactId>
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
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <!-- The tests need the packaged broker, which `mvn test` does not build. -->
          <execution>
            <id>default-test</id>
            <phase>integration-test</phase>
            <configuration>
              <forkCount>1</forkCount>
              <systemPropertyVariables>
                <ottla.root>${maven.multiModuleProjectDirectory}</ottla.root>
                <compat.targets>${compat.targets}</compat.targets>
                <application.version>${application.version}</application.version>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
