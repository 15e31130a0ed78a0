<?xml version="1.0" encoding="UTF-8"?>
<!-- The warnings of the soak's clients go to a file beside its history. -->
<Configuration>
  <Appenders>
    <File name="file" fileName="${sys:soak.folder}/clients.log">
      <PatternLayout pattern="%d{ISO8601} %p %m (%c{1})%n"/>
    </File>
  </Appenders>
  <Loggers>
    <Root level="${sys:soak.log.level:-WARN}">
      <AppenderRef ref="file"/>
    </Root>
  </Loggers>
</Configuration>
