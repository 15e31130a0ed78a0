<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla-client-any-version</artifactId>
    <version>1</version>
    <relativePath>../any-version.xml</relativePath>
  </parent>
  <artifactId>ottla-client-version-3.9</artifactId>
  <packaging>pom</packaging>
  <name>Ottla :: client versions :: 3.9</name>
  <properties>
    <client.version>3.9.1</client.version>
  </properties>
</project>
