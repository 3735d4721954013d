<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.peerlink</groupId><artifactId>peerlink</artifactId><version>0.9.0</version></parent>
  <artifactId>peerlink-tests-integration</artifactId>
  <name>PeerLink integration tests</name>
  <description>Tests whole clusters, in one JVM and as processes of the distribution, and the structure of the code</description>

  <properties>
    <jmh.version>1.37</jmh.version>
    <!-- A JUnit tag expression that selects the integration tests. -->
    <suite>!long &amp; !extended &amp; !torture</suite>
  </properties>

  <dependencies>
    <!-- Orders the build: the distribution is assembled before the tests that start it. -->
    <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-dist</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
    <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-statemachine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-bench</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <!-- Makes up bad input, and keeps what was bad once. -->
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><scope>test</scope></dependency>
    <!-- Plants bugs into routers and clients, so that the torture harness is tested too. -->
    <dependency><groupId>org.jboss.byteman</groupId><artifactId>byteman</artifactId><version>4.0.27</version><scope>test</scope></dependency>
    <!-- Checks HTTP responses against the OpenAPI description. -->
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <!-- Verifies the signatures of webhook posts independently. -->
    <dependency><groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId><version>1.3.0</version><scope>test</scope></dependency>
    <!-- For benchmarks/micro. -->
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version><scope>test</scope></dependency>
    <!-- For benchmarks/beside-nats, which uses no NATS keys and so needs no Bouncy Castle. -->
    <dependency><groupId>io.nats</groupId><artifactId>jnats</artifactId><version>2.27.0</version><scope>test</scope>
      <exclusions><exclusion><groupId>org.bouncycastle</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId></plugin>
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId>
        <configuration><java><includes><include>src/*/java/**/*.java</include><include>acceptance/**/*.java</include></includes></java></configuration>
      </plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- No other module is left to use the second core. -->
          <forkCount>2</forkCount>
          <systemPropertyVariables>
            <jazzer.hooks>${fuzz}</jazzer.hooks>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin><artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- Routers of a test live for seconds, too short for the optimising compiler to pay off. -->
          <environmentVariables><PEERLINK_JAVA_OPTS>${short.life} -XX:ActiveProcessorCount=${router.cores}</PEERLINK_JAVA_OPTS></environmentVariables>
          <systemPropertyVariables>
            <peerlink.version>${project.version}</peerlink.version>
            <peerlink.release-artifacts.skipped>${release.skip}</peerlink.release-artifacts.skipped>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution><id>default</id><configuration><groups>(${suite}) &amp; !parallel</groups></configuration></execution>
          <!-- Classes that are not sensitive to timing run two at a time, because they mostly wait. -->
          <execution><id>parallel</id><goals><goal>integration-test</goal></goals>
            <configuration>
              <groups>(${suite}) &amp; parallel</groups>
              <properties><configurationParameters>
                junit.jupiter.execution.parallel.mode.classes.default = concurrent
              </configurationParameters></properties>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- For the torture script and its client processes, which run outside Maven. -->
          <execution><id>class-path</id><phase>process-test-classes</phase><goals><goal>build-classpath</goal></goals>
            <configuration><outputFile>${project.build.directory}/torture.classpath</outputFile><silent>true</silent></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- Adds the tests tagged "extended" and the short torture run. CI=true does not activate it, because .ci/run has a stage for them. -->
      <id>extended</id>
      <properties><suite>!long</suite></properties>
    </profile>
    <profile>
      <!-- Runs every test, including the long fault runs and the planted bugs. A test named with -Dit.test always runs. -->
      <id>long</id>
      <activation><property><name>it.test</name></property></activation>
      <properties><suite>any() | none()</suite></properties>
    </profile>
    <profile>
      <!-- Also tests with a real Prometheus, which must be on the PATH (Debian: apt-get install prometheus). -->
      <id>prometheus</id>
      <build>
        <plugins>
          <plugin><artifactId>maven-failsafe-plugin</artifactId>
            <configuration><includes><include>**/*IT.java</include><include>**/RealPrometheus.java</include></includes></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
