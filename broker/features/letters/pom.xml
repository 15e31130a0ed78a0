<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla-broker-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../parent/pom.xml</relativePath>
  </parent>
  <artifactId>ottla-broker-letters</artifactId>
  <name>Ottla :: letters</name>
  <description>Lists dead letters, and replays them.</description>

  <properties>
    <module.name>ottla.broker.letters</module.name>
    <tier.forks>1</tier.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.ottla</groupId>
      <artifactId>ottla-broker-part</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
