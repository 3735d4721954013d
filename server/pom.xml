<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.peerlink</groupId><artifactId>peerlink</artifactId><version>0.9.0</version></parent>
  <artifactId>peerlink-server</artifactId>
  <name>PeerLink server</name>
  <description>The router: edge, submit, raft, dispatch</description>

  <properties>
    <classes.beside>true</classes.beside>
  </properties>

  <dependencies>
    <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-statemachine</artifactId></dependency>
    <!-- For the generated public protocol, the internal packages outside io.peerlink.client, and the test kit; a test keeps the SDK out of the router. -->
    <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-client</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-services</artifactId></dependency>
    <!-- The client port uses the same Netty as the web port, which is newer than the one inside the SDK's grpc-netty-shaded. -->
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-web</artifactId></dependency>
    <!-- The JSON form of session frames on a WebSocket. -->
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></dependency>
    <dependency><groupId>com.bucket4j</groupId><artifactId>bucket4j_jdk17-core</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>com.google.crypto.tink</groupId><artifactId>tink</artifactId></dependency>
    <dependency><groupId>com.google.crypto.tink</groupId><artifactId>apps-webpush</artifactId></dependency>
    <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <!-- Managers of keys and trust whose content can be exchanged. -->
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-util</artifactId></dependency>
    <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <!-- For the test kit's extension. The application's own tests bring JUnit. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The documented configuration is the default configuration: one file, no copy to forget. -->
      <resource>
        <directory>${project.basedir}/../conf</directory>
        <includes><include>peerlink.conf</include></includes>
        <targetPath>io/peerlink/server/config</targetPath>
      </resource>
      <!-- Pages import the JavaScript client from the router. -->
      <resource>
        <directory>${project.basedir}/../client/js/src</directory>
        <targetPath>io/peerlink/server/web/console/peerlink</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId></plugin>
      <plugin><groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId></plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution><id>bundle-web</id><phase>generate-resources</phase><goals><goal>run</goal></goals>
            <configuration><target>
              <ant antfile="web-build.xml" target="bundle">
                <property name="output" value="${project.build.outputDirectory}/io/peerlink/server/web"/>
              </ant>
            </target></configuration>
          </execution>
          <execution><id>test-web</id><phase>test</phase><goals><goal>run</goal></goals>
            <configuration><skip>${skipTests}</skip><target><ant antfile="web-build.xml" target="test"/></target></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
