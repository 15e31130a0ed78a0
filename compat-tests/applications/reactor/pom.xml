<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla-applications</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>ottla-applications-reactor</artifactId>
  <name>Ottla :: applications :: Reactor Kafka</name>

  <properties>
    <application.version>${reactor-kafka.version}</application.version>
    <!-- The version that this release of the framework requires. -->
    <kafka.version>3.9.1</kafka.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.projectreactor.kafka</groupId>
      <artifactId>reactor-kafka</artifactId>
      <version>${reactor-kafka.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
