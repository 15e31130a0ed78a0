<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.ottla</groupId>
  <artifactId>ottla-client-versions</artifactId>
  <!-- These modules are never published, so their version stays the same. -->
  <version>1</version>
  <packaging>pom</packaging>
  <name>Ottla :: client versions</name>
  <description>The versions of the Java client that are tested, each copied to target/(version).</description>

  <modules>
    <module>kafka-2.1</module>
    <module>kafka-2.8</module>
    <module>kafka-3.0</module>
    <module>kafka-3.4</module>
    <module>kafka-3.9</module>
    <module>kafka-4.0</module>
    <module>kafka-4.3</module>
    <module>kafka-4.4</module>
  </modules>
</project>
