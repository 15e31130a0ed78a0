<?xml version="1.0" encoding="UTF-8"?>
<!-- Log lines of the clients would disturb the live view. The demo itself reports errors that end it. -->
<configuration>
  <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %p %m \(%c\)%n</pattern>
    </encoder>
  </appender>
  <root level="${OTTLA_DEMO_LOG_LEVEL:-OFF}">
    <appender-ref ref="err"/>
  </root>
</configuration>
