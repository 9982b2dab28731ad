<!-- The jars of a ZooKeeper server as its own distribution has them: the optional ones (AdminServer, snappy, metrics, command line) are named here. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>local</groupId>
  <artifactId>zookeeper-image</artifactId>
  <version>1</version>
  <!-- Servers log through slf4j 2; with 3.7 it is slf4j 1.7, which wants logback 1.2 and is silent with a later one. -->
  <properties><logback.version>1.3.15</logback.version></properties>
  <dependencies>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${zookeeper.version}</version></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>9.4.57.v20241219</version></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-servlet</artifactId><version>9.4.57.v20241219</version></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>2.15.2</version></dependency>
    <dependency><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId><version>1.5.0</version></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.5</version></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.1.12.1</version></dependency>
    <dependency><groupId>jline</groupId><artifactId>jline</artifactId><version>2.14.6</version></dependency>
  </dependencies>
  <profiles>
    <profile>
      <!-- The Prometheus provider is published from 3.9 on only. Not every mirror has its later patches, so all of 3.9 use one. -->
      <id>from-3.9</id>
      <dependencies>
        <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper-prometheus-metrics</artifactId><version>3.9.4</version></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>before-3.8</id>
      <properties><logback.version>1.2.13</logback.version></properties>
    </profile>
  </profiles>
</project>
