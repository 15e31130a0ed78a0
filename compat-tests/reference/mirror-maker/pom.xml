<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla-reference</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>ottla-reference-mirror-maker</artifactId>
  <packaging>pom</packaging>
  <name>Ottla :: MirrorMaker</name>
  <description>MirrorMaker 2, which bench/mirror compares Ottla's mirrors with.</description>

  <properties>
    <!-- MirrorMaker was not published for Kafka 4.4. -->
    <kafka.version>${kafka.former.version}</kafka.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>connect-mirror</artifactId>
      <version>${kafka.version}</version>
      <scope>runtime</scope>
    </dependency>
  </dependencies>
</project>
