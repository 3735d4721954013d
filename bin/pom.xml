<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.peerlink</groupId><artifactId>peerlink</artifactId><version>0.9.0</version></parent>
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
    <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-bench</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- What the distribution ships, with licences, for whoever must know: SBOM.cdx.json. -->
      <plugin>
        <groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId>
        <configuration>
          <skip>${sbom.skip}</skip>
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
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
        </configuration>
        <executions>
          <execution><id>dist</id><phase>package</phase><goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>assembly.xml</descriptor></descriptors>
              <finalName>dist</finalName>
            </configuration>
          </execution>
          <execution><id>maven</id><phase>package</phase><goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>maven.xml</descriptor></descriptors>
              <finalName>peerlink-${project.version}</finalName>
              <appendAssemblyId>true</appendAssemblyId>
              <tarLongFileMode>posix</tarLongFileMode>
              <skipAssembly>${release.skip}</skipAssembly>
            </configuration>
          </execution>
          <execution><id>slim</id><phase>package</phase><goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>slim.xml</descriptor></descriptors>
              <finalName>peerlink-${project.version}</finalName>
              <appendAssemblyId>true</appendAssemblyId>
              <tarLongFileMode>posix</tarLongFileMode>
              <skipAssembly>${release.skip}</skipAssembly>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- Jars are made anew, not overwritten: routers may run from them, and one that is gone must leave the class path.
               Nor may a file of settings stay that nobody reads any more. -->
          <execution><id>clear</id><phase>prepare-package</phase><goals><goal>run</goal></goals>
            <configuration><target><delete dir="${project.build.directory}/dist/lib"/><delete dir="${project.build.directory}/dist/conf"/>
              <delete dir="${project.build.directory}/dist/docs"/><delete dir="${project.build.directory}/dist/client"/>
              <delete dir="${project.build.directory}/dist/ops"/><delete dir="${project.build.directory}/dist/proto"/></target></configuration>
          </execution>
          <execution><id>sbom-of-npm</id><phase>prepare-package</phase><goals><goal>run</goal></goals>
            <configuration><skip>${sbom.skip}</skip><target>
              <exec executable="node" failonerror="true">
                <arg file="${project.basedir}/../server/scripts/sbom.ts"/><arg file="${project.build.directory}/sbom/SBOM.cdx.json"/>
              </exec>
            </target></configuration>
          </execution>
          <execution><id>strip-jars</id><phase>prepare-package</phase><goals><goal>run</goal></goals>
            <configuration><skip>${release.skip}</skip><target><ant antfile="${project.basedir}/strip-jars.xml"/></target></configuration>
          </execution>
          <!-- Says when the build began, to the millisecond, as it may follow a clone at once: what is edited meanwhile is newer. The files carry the reproducible build's fixed time. -->
          <execution><id>stamp</id><phase>package</phase><goals><goal>run</goal></goals>
            <configuration><target>
              <touch file="${project.build.directory}/dist/lib/.built" datetime="${maven.build.timestamp}"
                pattern="yyyy-MM-dd'T'HH:mm:ss.SSSX"/>
            </target></configuration>
          </execution>
          <!-- The distribution has no source code, so links into it become plain text. Links to the .proto files are adjusted. -->
          <execution><id>docs</id><phase>prepare-package</phase><goals><goal>run</goal></goals>
            <configuration><target>
              <delete dir="${project.build.directory}/pages"/>
              <copy todir="${project.build.directory}/pages" includeemptydirs="false">
                <fileset dir="${project.basedir}/..">
                  <include name="README.md"/><include name="CHANGELOG.md"/><include name="SECURITY.md"/>
                  <include name="docs/"/><include name="ops/"/>
                  <!-- Whole directories, so that a new file ships by default. ReleaseArchiveIT compares them with the files in git. -->
                  <include name="client/js/"/><include name="client/python/"/><include name="client/spring-example/"/>
                  <exclude name="client/js/test/"/><exclude name="client/python/tests/"/>
                  <exclude name="**/node_modules/"/><exclude name="**/target/"/><exclude name="client/js/types/"/><exclude name="client/js/*.tgz"/>
                  <exclude name="client/python/build/"/><exclude name="client/python/dist/"/><exclude name="client/python/.*/"/>
                  <exclude name="client/python/venv/"/><exclude name="**/*.egg-info/"/><exclude name="**/__pycache__/"/>
                </fileset>
              </copy>
              <replaceregexp flags="g" encoding="UTF-8" match="(\]\((\.\./)*)client/src/main/proto" replace="\1proto">
                <fileset dir="${project.build.directory}/pages" includes="**/*.md"/>
              </replaceregexp>
              <replaceregexp flags="g" encoding="UTF-8" replace="\1"
                match="\[([^\]]*)\]\((\.\./)*(cli/|client/(?!js/|python/|spring-example/)|server/|statemachine/|tests-integration/|CONTRIBUTING)[^)]*\)">
                <fileset dir="${project.build.directory}/pages" includes="**/*.md"/>
              </replaceregexp>
            </target></configuration>
          </execution>
          <!-- Class data archives for the copy in target/dist. They are valid only at this path, so the release archive has none. -->
          <execution><id>archive-classes</id><phase>package</phase><goals><goal>run</goal></goals>
            <configuration><skip>${optimize.skip}</skip><target>
              <exec executable="${project.build.directory}/dist/bin/peerlink-server" failonerror="false" failifexecutionfails="false"
                timeout="300000" output="${project.build.directory}/optimize.log">
                <env key="JAVA_HOME" value="${java.home}"/>
                <arg value="optimize"/>
              </exec>
            </target></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- The archive with the Maven repository. The first-use build omits it and its two extra modules. -->
      <id>repository</id>
      <activation>
        <property>
          <name>!release.skip</name>
        </property>
      </activation>
      <dependencies>
        <!-- These only order the build. -->
        <dependency>
          <groupId>io.peerlink</groupId>
          <artifactId>peerlink-client-shaded</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.peerlink</groupId>
          <artifactId>peerlink-testkit</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>repository</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <skip>${release.skip}</skip>
                  <target>
                    <ant antfile="${project.basedir}/repository.xml"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
