version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    # These modules exist to try old releases of Kafka, its clients and the frameworks around it.
    exclude-paths:
      - compat-tests/applications/**
      - compat-tests/clients/driver-*/**
      - compat-tests/clients/versions/**
      - compat-tests/reference/**
      - junit/projects/**
    groups:
      # The libraries that users run. An update may need a line in package/image/licenses/libraries.
      runtime:
        patterns:
          - at.yawk.lz4:*
          - ch.qos.logback:*
          - com.fasterxml.jackson*
          - com.github.luben:*
          - com.google.api.grpc:*
          - com.google.protobuf:*
          - com.networknt:*
          - com.nimbusds:*
          - commons-io:*
          - info.picocli:*
          - io.netty:*
          - io.prometheus:*
          - org.apache.avro:*
          - org.bitbucket.b_c:*
          - org.bouncycastle:*
          - org.jctools:*
          - org.pcollections:*
          - org.slf4j:*
          - org.snakeyaml:*
          - org.xerial.snappy:*
          - software.amazon.awssdk:*
          - tools.jackson*
      build-and-tests:
        patterns: ["*"]
    ignore:
      - dependency-name: io.ottla:*
      # A new version of Kafka changes the protocol and the settings. Its broker also sets the versions of the next two.
      - dependency-name: org.apache.kafka:*
      - dependency-name: com.google.re2j:*
      - dependency-name: org.apache.logging.log4j:*
      # An update of these changes the format or finds new warnings, so it comes together with changes of the code.
      - dependency-name: com.palantir.javaformat:*
      - dependency-name: com.puppycrawl.tools:checkstyle
      - dependency-name: com.google.errorprone:*

  - package-ecosystem: npm
    directories:
      - /compat-tests/clients/node
      - /compat-tests/clients/schemas
      - /compat-tests/console
      - /compat-tests/image/node
    schedule:
      interval: monthly
    groups:
      tests:
        patterns: ["*"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
