<?xml version="1.0" encoding="UTF-8"?>
<!--
  One readable line for each event, on standard error: standard output belongs to the answers of the command line.
  The levels here hold until io.usher.node.telemetry.Logging has set them from the configuration.
-->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stderr" class="io.usher.node.telemetry.RateLimitedAppender">
    <target>System.err</target>
    <filter class="io.usher.node.telemetry.SensitiveLogFilter"/>
    <encoder>
      <pattern>%d{"yyyy-MM-dd'T'HH:mm:ss.SSSXXX"} %-5level %logger{0}: %msg [%thread]%n</pattern>
      <charset>UTF-8</charset>
    </encoder>
  </appender>
  <!-- Warns, with a stack trace, of every call that a client gave up: thousands in a second when a primary dies. -->
  <logger name="io.grpc.netty.NettyServerHandler" level="ERROR"/>
  <!-- It warns of each connection to a Unix socket, for which gRPC sets the options of TCP, too. -->
  <logger name="io.netty.bootstrap" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
