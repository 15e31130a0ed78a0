<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla-reference</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>ottla-reference-3.9</artifactId>
  <packaging>pom</packaging>
  <name>Ottla :: Kafka 3.9</name>
  <description>Kafka 3.9, for the inventory of newer rules, and for the long tests that move a running cluster to Ottla and back.</description>

  <properties>
    <kafka.version>3.9.2</kafka.version>
  </properties>
</project>
