<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.peerlink</groupId><artifactId>peerlink</artifactId><version>0.9.0</version></parent>
  <artifactId>peerlink-statemachine</artifactId>
  <name>PeerLink state machine</name>
  <description>Replicated commands applied to RocksDB: pure and deterministic</description>

  <properties>
    <classes.beside>true</classes.beside>
  </properties>

  <dependencies>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId></plugin>
      <plugin><groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The model tests run more seeds. -->
      <id>long</id>
      <build>
        <plugins>
          <plugin><artifactId>maven-surefire-plugin</artifactId>
            <configuration><systemPropertyVariables><peerlink.long>true</peerlink.long></systemPropertyVariables></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
