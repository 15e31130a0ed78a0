<?xml version="1.0" encoding="UTF-8"?>
<!-- ArchUnit would log a line for each class. -->
<configuration>
  <root level="OFF"/>
</configuration>
