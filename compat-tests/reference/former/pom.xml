<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla-reference</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>ottla-former-reference</artifactId>
  <packaging>pom</packaging>
  <name>Ottla :: former reference</name>
  <description>The Kafka release before the reference, for tests that hand data folders to Ottla and back.</description>

  <properties>
    <kafka.version>${kafka.former.version}</kafka.version>
  </properties>
</project>
