<configuration>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss} ${troupe.node-name:-} %-5level %msg%n%ex{0}</pattern>
    </encoder>
  </appender>
  <!-- Pekko logs every step of forming a cluster and of moving a shard. -->
  <logger name="org.apache.pekko" level="ERROR"/>
  <!-- The logger of system.log(). -->
  <logger name="org.apache.pekko.actor.typed.ActorSystem" level="INFO"/>
  <root level="INFO">
    <appender-ref ref="CONSOLE"/>
  </root>
</configuration>
