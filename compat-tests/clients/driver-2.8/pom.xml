<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>ottla-client-driver-2.8</artifactId>
  <name>Ottla :: client driver since 2.8</name>
  <description>Tries features of Java clients, from version 2.8 on.</description>

  <dependencies>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>ottla-compat-tests</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>ottla-client-driver-2.1</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <!-- The oldest version that the driver runs with. It replaces the version from the root's pom. -->
      <version>2.8.2</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
