<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla-reference</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>ottla-reference-2.1</artifactId>
  <packaging>pom</packaging>
  <name>Ottla :: Kafka 2.1</name>
  <description>Kafka 2.1 with ZooKeeper, for the long test that mirrors it.</description>

  <properties>
    <kafka.version>2.1.1</kafka.version>
    <scala.release>2.12</scala.release>
  </properties>

  <dependencies>
    <dependency>
      <!-- That of Kafka 2.8. This release's own cannot connect on Java 14 and later. -->
      <groupId>org.apache.zookeeper</groupId>
      <artifactId>zookeeper</artifactId>
      <version>3.5.9</version>
      <scope>runtime</scope>
    </dependency>
  </dependencies>
</project>
