<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla</artifactId>
    <version>1.0.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>ottla-tools</artifactId>
  <name>Ottla :: tools</name>
  <description>Apache Kafka's command line tools, and what makes them start fast.</description>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-tools</artifactId>
      <version>${kafka.version}</version>
      <scope>runtime</scope>
    </dependency>
    <!-- Has kafka-storage. -->
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- The tools log by SLF4J. This library writes their lines, and starts faster than Logback. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>${slf4j.version}</version>
      <scope>runtime</scope>
    </dependency>
    <!-- Some classes of Kafka's server library refer to Log4j's API. -->
    <dependency>
      <groupId>org.apache.logging.log4j</groupId>
      <artifactId>log4j-to-slf4j</artifactId>
      <version>${log4j.version}</version>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Deletes the jars of an earlier version. Java might load their classes otherwise. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>former-class-path</id>
            <goals>
              <goal>clean</goal>
            </goals>
            <phase>initialize</phase>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/lib</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${project.build.directory}/lib</outputDirectory>
        </configuration>
      </plugin>
      <!-- Copies the class path to target/lib. The distribution has it as its folder "tools". -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>collect-libraries</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <!-- The libraries that the tools and plug-ins load. Others, such as Connect's web server, are left out. -->
              <includeArtifactIds>
                kafka-clients,kafka-tools,kafka-tools-api,kafka-server-common,kafka-server,kafka-storage,kafka-storage-api,
                kafka-metadata,kafka-raft,kafka-group-coordinator,kafka-group-coordinator-api,kafka-coordinator-common,
                kafka-share-coordinator,kafka-transaction-coordinator,
                kafka_2.13,scala-library,scala-logging_2.13,
                jopt-simple,argparse4j,jackson-core,jackson-databind,jackson-annotations,jackson-dataformat-csv,
                jackson-datatype-jdk8,re2j,metrics-core,commons-validator,slf4j-api,slf4j-simple,log4j-api,
                log4j-to-slf4j,jose4j,pcollections,lz4-java,snappy-java,zstd-jni
              </includeArtifactIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
