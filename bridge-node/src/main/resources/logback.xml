<configuration>
  <!-- To standard error, so that a command's answer on standard output stays clean. -->
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="dev.mallard.app.LogEncoder">
      <format>${MALLARD_LOG_FORMAT:-text}</format>
    </encoder>
  </appender>
  <logger name="dev.mallard" level="${MALLARD_LOG_LEVEL:-INFO}"/>
  <!-- Warns of each connection to etcd that closes; the failed call tells the cause. -->
  <logger name="io.vertx.core.http.impl.HttpClientConnection" level="OFF"/>
  <!-- Netty warns of a missing name server or hardware address, which would clutter every command's output. A failed look-up is still reported. -->
  <logger name="io.netty.resolver.dns" level="ERROR"/>
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
