<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Disks fail on purpose here. -->
  <logger name="org.apache.pekko.persistence" level="OFF"/>
  <root level="ERROR">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
