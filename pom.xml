<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.ottla</groupId>
  <artifactId>ottla</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Ottla</name>
  <description>A broker that speaks the Apache Kafka protocol.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <modules>
    <module>pom-style.xml</module>
    <module>compat-tests/testkit</module>
    <module>build-tools/wire-codegen</module>
    <module>build-tools/config-codegen</module>
    <module>wire</module>
    <module>storage</module>
    <module>controller</module>
    <module>demo</module>
    <module>image/tools</module>
    <module>broker</module>
    <module>junit/ottla-junit</module>
    <module>junit/ottla-junit-spring</module>
    <!-- The next two are built like users' projects, without this parent and its library versions. -->
    <module>junit/projects/oldest-versions</module>
    <module>junit/projects/spring-boot-3</module>
    <module>compat-tests/reference</module>
    <module>compat-tests/reference/former</module>
    <module>compat-tests</module>
    <module>bench</module>
    <module>compat-tests/report</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed timestamp makes two builds of one commit give the same bytes. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>21</maven.compiler.release>

    <!-- The reference: code is generated from its message specs, and tests compare Ottla with its jars. -->
    <kafka.version>4.4.0</kafka.version>
    <!-- The release before the reference. Tests hand data folders from it to Ottla and back. -->
    <kafka.former.version>4.3.1</kafka.former.version>

    <!-- Run-time dependencies; docs/dependencies.md gives the reason for each. -->
    <jctools.version>4.0.7</jctools.version>
    <logback.version>1.6.6</logback.version>
    <lz4.version>1.13.0</lz4.version>
    <netty.version>4.2.20.Final</netty.version>
    <pcollections.version>5.0.0</pcollections.version>
    <picocli.version>4.7.7</picocli.version>
    <prometheus.version>1.10.0</prometheus.version>
    <re2j.version>1.8</re2j.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snappy.version>1.1.10.12</snappy.version>
    <zstd.version>1.5.7-28</zstd.version>

    <!-- Build-time and test-time dependencies. -->
    <ap-loader.version>4.5-13</ap-loader.version>
    <archunit.version>1.5.0</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <!-- The newest version that is complete on Maven Central: the parent POM of newer ones is missing. -->
    <camel.version>4.14.9</camel.version>
    <checkstyle.version>12.3.1</checkstyle.version>
    <errorprone.version>2.52.0</errorprone.version>
    <flink.version>2.2.0</flink.version>
    <flink-connector-kafka.version>5.0.0-2.2</flink-connector-kafka.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>2.22.4</jackson.version>
    <jmh.version>1.37</jmh.version>
    <jmx-exporter.version>1.0.1</jmx-exporter.version>
    <junit.version>6.1.3</junit.version>
    <kerby.version>2.1.2</kerby.version>
    <!-- The reference logs with this library. Its own jars ask for this version. -->
    <log4j.version>2.25.4</log4j.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>
    <reactor-kafka.version>1.3.25</reactor-kafka.version>
    <spring-boot.version>4.1.2</spring-boot.version>
    <spring-kafka.version>4.1.2</spring-kafka.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <vertx.version>5.1.1</vertx.version>

    <!--
      Error Prone's checks, without these:
      - MissingSummary: a clear name needs no comment.
      - ReferenceEquality: some objects are compared by identity. A new partition may have the name of a deleted one.
      - ArrayRecordComponent: if records of bytes are compared, they have their own equals.
      - ImmutableEnumChecker: it takes unmodifiable lists and records for mutable ones.
      - InlineFormatString: a long template reads better beside the code that fills it.
      A module can add its own exceptions.
    -->
    <error.prone.arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated-sources/.* -Xep:MissingSummary:OFF -Xep:ReferenceEquality:OFF -Xep:ArrayRecordComponent:OFF -Xep:ImmutableEnumChecker:OFF -Xep:InlineFormatString:OFF ${static.analysis.exceptions}</error.prone.arg>
    <static.analysis.exceptions/>

    <!-- The quick tier of tests. The profiles below select the others, and CONTRIBUTING.md describes them. -->
    <ottla.tier>quick</ottla.tier>
    <tier.tags>!full &amp; !long</tier.tags>
    <!-- The tags for compat-tests, where a test without a tag belongs to the full tier. -->
    <tier.compat.tags>quick</tier.compat.tags>
    <!-- Error Prone triples the time to compile. The quick tier has this harmless option in its place. -->
    <static.analysis.arg>-Xdiags:compact</static.analysis.arg>

    <!-- The options of each test JVM. Surefire reads this property. -->
    <argLine>-Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED</argLine>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.ottla</groupId>
        <artifactId>ottla-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ottla</groupId>
        <artifactId>ottla-wire-codegen</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ottla</groupId>
        <artifactId>ottla-config-codegen</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ottla</groupId>
        <artifactId>ottla-wire</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ottla</groupId>
        <artifactId>ottla-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ottla</groupId>
        <artifactId>ottla-controller</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ottla</groupId>
        <artifactId>ottla-broker</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.jctools</groupId>
        <artifactId>jctools-core</artifactId>
        <version>${jctools.version}</version>
      </dependency>
      <dependency>
        <groupId>org.pcollections</groupId>
        <artifactId>pcollections</artifactId>
        <version>${pcollections.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>${re2j.version}</version>
      </dependency>
      <dependency>
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>${lz4.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.luben</groupId>
        <artifactId>zstd-jni</artifactId>
        <version>${zstd.version}</version>
      </dependency>
      <dependency>
        <groupId>org.xerial.snappy</groupId>
        <artifactId>snappy-java</artifactId>
        <version>${snappy.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-clients</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-streams</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-server</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-server-common</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-storage</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-raft</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-group-coordinator</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka_2.13</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kerby</groupId>
        <artifactId>kerb-simplekdc</artifactId>
        <version>${kerby.version}</version>
        <!-- Its remote administration and its tokens. -->
        <exclusions>
          <exclusion>
            <groupId>org.apache.kerby</groupId>
            <artifactId>kerby-xdr</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.apache.kerby</groupId>
            <artifactId>token-provider</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.jboss.xnio</groupId>
            <artifactId>xnio-api</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.jline</groupId>
            <artifactId>jline</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <profiles>
    <profile>
      <!-- The modules that are slow or download much. compat-tests/run builds them. -->
      <id>matrix</id>
      <modules>
        <module>compat-tests/clients/versions</module>
        <module>compat-tests/clients/driver-2.1</module>
        <module>compat-tests/clients/driver-2.8</module>
        <module>compat-tests/clients/driver-4.0</module>
        <module>compat-tests/clients</module>
        <module>compat-tests/image</module>
        <module>junit/examples/junit</module>
        <module>junit/examples/spring</module>
        <module>compat-tests/applications</module>
      </modules>
    </profile>
    <profile>
      <!-- What the quick tier leaves out, apart from the long tests. -->
      <id>full</id>
      <properties>
        <ottla.tier>full</ottla.tier>
        <tier.tags>(full | seeded) &amp; !long</tier.tags>
        <tier.compat.tags>!quick &amp; !long &amp; !matrix</tier.compat.tags>
        <static.analysis.arg>${error.prone.arg}</static.analysis.arg>
        <spotless.check.skip>true</spotless.check.skip>
        <checkstyle.skip>true</checkstyle.skip>
      </properties>
      <build>
        <plugins>
          <!-- Error Prone sees only what is compiled, so the classes of an earlier build have to go. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>compile-again</id>
                <phase>initialize</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset>
                      <directory>${project.build.outputDirectory}</directory>
                    </fileset>
                    <fileset>
                      <directory>${project.build.testOutputDirectory}</directory>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The tests of all tiers, with all seeds. -Dtest selects this too, so that it finds a test of any tier. -->
      <id>long</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <ottla.tier>long</ottla.tier>
        <tier.tags/>
        <tier.compat.tags/>
      </properties>
    </profile>
  </profiles>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.4</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <fork>true</fork>
            <showWarnings>true</showWarnings>
            <parameters>true</parameters>
            <compilerArgs>
              <!-- "try" is off. It warns of resources that a block only closes. -->
              <arg>-Xlint:all,-processing,-serial,-options,-classfile,-try</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
              <arg>${static.analysis.arg}</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
              <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
              <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
              <!-- Compiler runs are short: the first compiler tier and a serial collector take about half the CPU. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:+UseSerialGC</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${errorprone.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.6.1</version>
          <configuration>
            <!-- Two test JVMs at a time, for a machine of two cores. All tests use folders and ports of their own. -->
            <forkCount>2</forkCount>
            <groups>${tier.tags}</groups>
            <systemPropertyVariables>
              <ottla.tier>${ottla.tier}</ottla.tier>
            </systemPropertyVariables>
            <trimStackTrace>false</trimStackTrace>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-toolchains-plugin</artifactId>
          <version>3.3.0</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-checkstyle-plugin</artifactId>
          <version>3.6.0</version>
          <dependencies>
            <dependency>
              <groupId>com.puppycrawl.tools</groupId>
              <artifactId>checkstyle</artifactId>
              <version>${checkstyle.version}</version>
            </dependency>
          </dependencies>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <!-- Modules are built in parallel (.mvn/maven.config). This plugin is not marked as thread-safe, but it finds the
           JDKs for this module, which is built alone. So .mvn/jvm.config turns off Maven's warning about it. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <executions>
          <execution>
            <id>newest-jdk</id>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[21,)</version>
              <!-- Always selects a JDK. Without this, the build may start the "java" on the PATH. -->
              <useJdk>Never</useJdk>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
