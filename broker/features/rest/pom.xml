<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla-broker-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../parent/pom.xml</relativePath>
  </parent>
  <artifactId>ottla-broker-rest</artifactId>
  <name>Ottla :: rest</name>
  <description>Takes records over HTTP, in the forms of Confluent's REST proxy.</description>

  <properties>
    <module.name>ottla.broker.rest</module.name>
    <tier.forks>1</tier.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>ottla-broker-part</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>ottla-broker-schemas</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
