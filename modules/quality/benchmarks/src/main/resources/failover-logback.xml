<configuration>
  <!-- The nodes reply on standard output, which nobody reads while they wait for a command. -->
  <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n%ex{2}</pattern></encoder>
  </appender>
  <logger name="dev.troupe.clusterjournal.failover" level="WARN"/>
  <logger name="org.apache.pekko.actor.typed.ActorSystem" level="WARN"/>
  <root level="ERROR"><appender-ref ref="err"/></root>
</configuration>
