<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.peerlink</groupId><artifactId>peerlink</artifactId><version>0.1.0-SNAPSHOT</version></parent>
  <artifactId>peerlink-dist</artifactId>
  <packaging>pom</packaging>
  <name>PeerLink distribution</name>
  <description>Assembles bin, conf and lib: what users run and what the integration tests start</description>

  <properties>
    <maven.build.timestamp.format>yyyy-MM-dd'T'HH:mm:ss.SSS'Z'</maven.build.timestamp.format>
  </properties>

  <dependencies>
    <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-server</artifactId></dependency>
    <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-cli</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- What the distribution ships, with licences, for whoever must know: SBOM.cdx.json. -->
      <plugin>
        <groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId>
        <configuration>
          <skip>${checks.skip}</skip>
          <projectType>application</projectType>
          <outputFormat>json</outputFormat>
          <outputDirectory>${project.build.directory}/sbom</outputDirectory>
          <outputName>SBOM.cdx</outputName>
          <includeTestScope>false</includeTestScope>
          <includeBomSerialNumber>false</includeBomSerialNumber>
          <skipNotDeployed>false</skipNotDeployed>
        </configuration>
        <executions><execution><id>sbom</id><phase>prepare-package</phase><goals><goal>makeBom</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <descriptors><descriptor>assembly.xml</descriptor></descriptors>
          <finalName>dist</finalName>
          <appendAssemblyId>false</appendAssemblyId>
        </configuration>
        <executions><execution><id>dist</id><phase>package</phase><goals><goal>single</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- Jars are made anew, not overwritten: routers may run from them, and one that is gone must leave the class path.
               Nor may a file of settings stay that nobody reads any more. -->
          <execution><id>clear</id><phase>prepare-package</phase><goals><goal>run</goal></goals>
            <configuration><target><delete dir="${project.build.directory}/dist/lib"/><delete dir="${project.build.directory}/dist/conf"/></target></configuration>
          </execution>
          <!-- Says when the build began, to the millisecond, as it may follow a clone at once: what is edited meanwhile is newer. The files carry the reproducible build's fixed time. -->
          <execution><id>stamp</id><phase>package</phase><goals><goal>run</goal></goals>
            <configuration><target>
              <touch file="${project.build.directory}/dist/lib/.built" datetime="${maven.build.timestamp}"
                pattern="yyyy-MM-dd'T'HH:mm:ss.SSSX"/>
            </target></configuration>
          </execution>
          <!-- Archives of loaded classes, for quick starts. A distribution without them, or moved, works the same. -->
          <execution><id>archive-classes</id><phase>package</phase><goals><goal>run</goal></goals>
            <configuration><target>
              <exec executable="${java.home}/bin/java" failonerror="false" timeout="180000"
                output="${project.build.directory}/rehearsal.log">
                <env key="PEERLINK_JAVA_OPTS" value=""/>
                <arg value="-XX:TieredStopAtLevel=1"/><arg value="-XX:+UseSerialGC"/><arg value="-Xlog:disable"/>
                <arg value="-XX:ArchiveClassesAtExit=${project.build.directory}/dist/lib/peerlink.jsa"/>
                <arg value="-Dpeerlink.log.command=true"/>
                <arg value="-cp"/><arg value="${project.build.directory}/dist/lib/*:${project.build.directory}/dist/lib/cli/*"/>
                <arg value="io.peerlink.cli.CdsTrainingRun"/>
                <arg value="${project.build.directory}/dist"/>
                <arg value="${project.build.directory}/dist/lib/peerlink-server.jsa"/>
              </exec>
              <!-- A router writes for its owner only, and this one belongs to whoever builds. -->
              <chmod perm="444"><fileset dir="${project.build.directory}/dist/lib" includes="*.jsa"/></chmod>
            </target></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
