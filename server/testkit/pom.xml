<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.peerlink</groupId>
    <artifactId>peerlink</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>peerlink-testkit</artifactId>
  <name>PeerLink test kit</name>
  <description>A router for an application's tests, isolated from the application's class path</description>
  <dependencies>
    <dependency>
      <groupId>io.peerlink</groupId>
      <artifactId>peerlink-client</artifactId>
    </dependency>
    <!-- Optional, so that applications get its jars only as resources of this one. -->
    <dependency>
      <groupId>io.peerlink</groupId>
      <artifactId>peerlink-server</artifactId>
      <scope>runtime</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
  <build>
    <!-- peerlink-server has the same classes, for programs that use those coordinates. -->
    <sourceDirectory>../src/main/java</sourceDirectory>
    <resources>
      <!-- The licence texts that must accompany the embedded jars. -->
      <resource>
        <directory>../../bin/licenses</directory>
        <targetPath>META-INF/licenses</targetPath>
        <includes>
          <include>*.txt</include>
        </includes>
        <!-- Only the command line has these libraries. -->
        <excludes>
          <exclude>*-jline.txt</exclude>
          <exclude>*-mcp.txt</exclude>
          <exclude>*-progressbar.txt</exclude>
          <exclude>*-reactive-streams.txt</exclude>
        </excludes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <includes>
            <include>io/peerlink/testkit/**</include>
          </includes>
          <excludes>
            <exclude>**/EmbeddedRouter.java</exclude>
          </excludes>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>embed-router</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.outputDirectory}/META-INF/peerlink-router"/>
                <copy todir="${project.build.outputDirectory}/META-INF/peerlink-router" flatten="true">
                  <restrict>
                    <path refid="maven.runtime.classpath"/>
                    <name name="*.jar"/>
                  </restrict>
                </copy>
                <pathconvert property="jars" pathsep=" ">
                  <sort>
                    <fileset dir="${project.build.outputDirectory}/META-INF/peerlink-router"/>
                  </sort>
                  <flattenmapper/>
                </pathconvert>
                <echo file="${project.build.outputDirectory}/META-INF/peerlink-router/index" message="${jars}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <compress>false</compress>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <executions>
          <execution>
            <id>sources</id>
            <phase>package</phase>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
            <configuration>
              <skipSource>${release.skip}</skipSource>
              <includes>
                <include>io/peerlink/testkit/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <executions>
          <execution>
            <id>javadoc</id>
            <phase>package</phase>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <skip>${release.skip}</skip>
              <sourceFileIncludes>
                <sourceFileInclude>io/peerlink/testkit/*.java</sourceFileInclude>
              </sourceFileIncludes>
              <doclint>none</doclint>
              <notimestamp>true</notimestamp>
              <quiet>true</quiet>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
