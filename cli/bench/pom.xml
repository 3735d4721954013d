<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.peerlink</groupId>
    <artifactId>peerlink</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>peerlink-bench</artifactId>
  <name>PeerLink benchmarks</name>
  <description>peerlink bench: load and fault benchmarks</description>

  <dependencies>
    <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-cli</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <!-- HTTP and WebSocket senders of peerlink bench. The JDK's client uses too much CPU per request for a load generator. -->
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
    <!-- The JSON form of session frames, for peerlink bench online. -->
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></dependency>
    <dependency><groupId>me.tongfei</groupId><artifactId>progressbar</artifactId></dependency>
    <dependency><groupId>org.knowm.xchart</groupId><artifactId>xchart</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
