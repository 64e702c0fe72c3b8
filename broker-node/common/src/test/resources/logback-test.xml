<?xml version="1.0" encoding="UTF-8"?>
<!-- Tests print warnings only; a failing test says by itself what it needs to say. -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} [%thread] %message%n</pattern>
    </encoder>
  </appender>
  <!-- It warns of each connection to a Unix socket, for which gRPC sets the options of TCP, too. -->
  <logger name="io.netty.bootstrap" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
