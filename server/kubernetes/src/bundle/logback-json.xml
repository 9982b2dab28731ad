<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <charset>UTF-8</charset>
      <!-- ZooKeeper's images have no JSON encoder before 3.9.4. This escapes backslashes, quotes and line ends, and blanks other control characters. -->
      <pattern>{"time":"%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX}","level":"%p","myid":"%X{myid}","thread":"%replace(%t){'[\x5c\x22\x00-\x1f]','_'}","logger":"%c","message":"%replace(%replace(%replace(%replace(%m%n%ex){'\n\z',''}){'([\x5c\x22])','\\$1'}){'\n','\\n'}){'[\x00-\x1f]',' '}"}%nopex%n</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.zookeeper.server.NIOServerCnxn" level="WARN"/>
  <logger name="org.apache.zookeeper.server.NettyServerCnxn" level="WARN"/>
  <root level="${LOG_LEVEL:-INFO}"><appender-ref ref="console"/></root>
</configuration>
