<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ottla</groupId>
    <artifactId>ottla</artifactId>
    <version>${revision}</version>
    <relativePath>pom.xml</relativePath>
  </parent>
  <!-- Checks the format and the style of all Java files. As a module of its own, it runs while the others compile. It
       lies in the root folder, because Spotless sees only the files below its module. -->
  <artifactId>ottla-style</artifactId>
  <packaging>pom</packaging>
  <name>Ottla :: style</name>

  <properties>
    <style.phase>none</style.phase>
    <!-- Patterns, with commas between them. .ci/run names the files that have changed. -->
    <style.files>**/src/**/*.java,bin/*.java,.ci/steps/*.java</style.files>
  </properties>

  <profiles>
    <profile>
      <!-- The first check of a clone takes minutes, so a build without this profile only tests. -->
      <id>style</id>
      <activation>
        <property>
          <name>env.CHECK_STYLE</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <style.phase>verify</style.phase>
      </properties>
      <dependencies>
        <!-- .ci/steps/lint_java.py takes its class path from here. -->
        <dependency>
          <groupId>com.google.errorprone</groupId>
          <artifactId>error_prone_core</artifactId>
          <version>${errorprone.version}</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <directory>target/style</directory>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <java>
            <includes>
              <include>${style.files}</include>
            </includes>
            <excludes>
              <exclude>**/target/**</exclude>
              <exclude>**/node_modules/**</exclude>
            </excludes>
            <palantirJavaFormat>
              <version>${palantir-java-format.version}</version>
            </palantirJavaFormat>
          </java>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>check</goal>
            </goals>
            <phase>${style.phase}</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <configuration>
          <configLocation>.mvn/checkstyle.xml</configLocation>
          <sourceDirectories>
            <sourceDirectory>${project.basedir}</sourceDirectory>
          </sourceDirectories>
          <includes>${style.files}</includes>
          <excludes>**/target/**,**/node_modules/**</excludes>
          <violationSeverity>warning</violationSeverity>
          <consoleOutput>true</consoleOutput>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>check</goal>
            </goals>
            <phase>${style.phase}</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
