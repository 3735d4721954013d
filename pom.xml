<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.peerlink</groupId>
  <artifactId>peerlink</artifactId>
  <version>0.9.0</version>
  <packaging>pom</packaging>
  <name>PeerLink</name>
  <description>A self-hosted, Raft-replicated message router with durable per-recipient receipts</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>statemachine</module>
    <module>client</module>
    <module>client/shaded</module>
    <module>server</module>
    <module>server/testkit</module>
    <module>cli</module>
    <module>cli/bench</module>
    <module>bin</module>
    <module>tests-integration</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Fixed so that two builds of one commit give the same bytes. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <!-- -Dquick: build only, for the start scripts' first-use build and for inner loops. -->
    <checks.skip>false</checks.skip>
    <skipTests>${checks.skip}</skipTests>
    <!-- Tests provoke errors on purpose, so their output goes to target/*-reports/CLASS-output.txt. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- The compiler's argument for Error Prone. -->
    <error-prone.argument>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-.* -Xep:MissingSummary:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:CheckOptionalEmptiness=true -XepOpt:NullAway:CustomInitializerAnnotations=org.openjdk.jmh.annotations.Setup</error-prone.argument>
    <!-- The default build omits the static checks. The profile "extended" adds them. -->
    <lint/>
    <!-- Warnings fail only that profile, because a newer JDK may add some. -->
    <warnings/>
    <spotless.check.skip>true</spotless.check.skip>
    <!-- Skips the release archives, the bill of materials, the shaded jar, and the jars of sources and Javadoc. -->
    <release.skip>false</release.skip>
    <sbom.skip>${release.skip}</sbom.skip>
    <optimize.skip>false</optimize.skip>
    <!-- The tag of the unit tests that only the extended and long suites run. -->
    <unit.excluded>extended</unit.excluded>
    <!-- JVM options of test processes, which end before the optimising compiler pays for itself.
         Without that compiler the default code cache is 48 MB, which a JVM with many routers fills. -->
    <short.life>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=160m</short.life>
    <!-- As in the start scripts. Without these options, the JVM warns and Netty allocates its buffers differently. -->
    <native.access>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</native.access>
    <!-- The cores that a test's routers see. With four, a router has several web event loops and a writer thread. -->
    <router.cores>4</router.cores>
    <!-- Whether unit tests of two classes may run at the same time. -->
    <classes.beside>false</classes.beside>
    <!-- If true, fuzz tests generate input. Otherwise they replay their stored corpus. -->
    <fuzz>false</fuzz>

    <!-- Version 3.3.1 stores the first list of routers, and refuses a corrected list if the cluster has never had a leader. -->
    <ratis.version>3.3.0</ratis.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <!-- The newest version whose BOM and modules all resolve. -->
    <grpc.version>1.86.0</grpc.version>
    <!-- Compiled against 4.37, the generated builders call a method that the runtimes of Spring Boot's BOMs lack. -->
    <protobuf.version>4.36.2</protobuf.version>
    <!-- Generated code refuses an older runtime, and an application's BOM chooses the runtime. Keep this at or below Tink's generator. -->
    <protoc.version>4.33.5</protoc.version>
    <picocli.version>4.7.7</picocli.version>
    <jline.version>4.7.1</jline.version>
    <config.version>1.4.10</config.version>
    <vertx.version>5.2.5</vertx.version>
    <netty.version>4.2.22.Final</netty.version>
    <mcp.version>2.2.1</mcp.version>
    <tink.version>1.24.0</tink.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <micrometer.version>1.18.1</micrometer.version>
    <jspecify.version>1.0.1</jspecify.version>
    <!-- The project uses JUnit 5, so do not move to version 6. -->
    <junit.version>5.14.4</junit.version>
    <awaitility.version>4.4.1</awaitility.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <error-prone.version>2.54.0</error-prone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir-format.version>2.103.0</palantir-format.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-bom</artifactId><version>${protobuf.version}</version><type>pom</type><scope>import</scope></dependency>
      <!-- Before Vert.x, whose BOM names older versions of both Jacksons. -->
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>3.3.0</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>2.23.1</version><type>pom</type><scope>import</scope></dependency>
      <!-- Before Vert.x, whose BOM names an older patch release of Netty. -->
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-dependencies</artifactId><version>${vertx.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-statemachine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.peerlink</groupId><artifactId>peerlink-bench</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
      <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId><version>${config.version}</version></dependency>
      <dependency><groupId>com.bucket4j</groupId><artifactId>bucket4j_jdk17-core</artifactId><version>8.24.0</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>10.11.2</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>3.3.1</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-terminal</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-terminal-jni</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-reader</artifactId><version>${jline.version}</version></dependency>
      <dependency><groupId>net.fellbaum</groupId><artifactId>jemoji</artifactId><version>2.0.0</version></dependency>
      <dependency><groupId>me.tongfei</groupId><artifactId>progressbar</artifactId><version>0.10.2</version></dependency>
      <dependency><groupId>org.knowm.xchart</groupId><artifactId>xchart</artifactId><version>4.0.4</version>
        <!-- XChart needs these only for PDF and animated GIF. -->
        <exclusions>
          <exclusion><groupId>de.rototor.pdfbox</groupId><artifactId>graphics2d</artifactId></exclusion>
          <exclusion><groupId>com.madgag</groupId><artifactId>animated-gif-lib</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>io.modelcontextprotocol.sdk</groupId><artifactId>mcp-core</artifactId><version>${mcp.version}</version></dependency>
      <dependency><groupId>io.modelcontextprotocol.sdk</groupId><artifactId>mcp-json-jackson3</artifactId><version>${mcp.version}</version>
        <!-- The schema validator needs these only for YAML schemas and date formats. -->
        <exclusions>
          <exclusion><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></exclusion>
          <exclusion><groupId>com.ethlo.time</groupId><artifactId>itu</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>3.0.9</version></dependency>
      <!-- The MCP SDK asks for a release candidate. -->
      <dependency><groupId>io.projectreactor</groupId><artifactId>reactor-core</artifactId><version>3.9.1</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>1.87</version></dependency>
      <dependency><groupId>com.google.crypto.tink</groupId><artifactId>tink</artifactId><version>${tink.version}</version></dependency>
      <dependency><groupId>com.google.crypto.tink</groupId><artifactId>apps-webpush</artifactId><version>1.15.0</version>
        <!-- Its only other dependencies serve Tink's clients for remote keys. -->
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId><version>2.0.5</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version>
        <!-- The router serves only the text format. -->
        <exclusions><exclusion><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-formats</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>1.10.0</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId><version>${vertx.version}</version>
        <!-- PeerLink does not use Vert.x's JSON mapping. -->
        <exclusions><exclusion><groupId>tools.jackson.core</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-web</artifactId><version>${vertx.version}</version>
        <!-- Only SockJS needs the event bus bridge. -->
        <exclusions><exclusion><groupId>io.vertx</groupId><artifactId>vertx-bridge-common</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>0.30.0</version></dependency>

      <!-- Pins for convergence: gRPC, Guava and Gson disagree among themselves. -->
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>2.54.0</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.8.0-jre</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>2.2.2</version></dependency>
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
          <configuration><archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive></configuration>
        </plugin>
        <plugin><artifactId>maven-source-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version></plugin>
        <plugin><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <trimStackTrace>false</trimStackTrace>
            <argLine>${short.life} ${native.access} -XX:+UseSerialGC</argLine>
            <excludedGroups>${unit.excluded}</excludedGroups>
            <!-- If a module allows it, two test classes run at a time, because many wait for timers and disks. -->
            <properties><configurationParameters>
              junit.jupiter.execution.parallel.enabled = ${classes.beside}
              junit.jupiter.execution.parallel.mode.default = same_thread
              junit.jupiter.execution.parallel.mode.classes.default = concurrent
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = 2
              junit.jupiter.execution.parallel.config.fixed.max-pool-size = 2
            </configurationParameters></properties>
          </configuration>
        </plugin>
        <plugin><artifactId>maven-failsafe-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <!-- Unlike Surefire, Failsafe does not read this property by itself. -->
            <skipTests>${skipTests}</skipTests>
            <trimStackTrace>false</trimStackTrace>
            <!-- Routers run in this JVM too. Tests block threads of the common pool, which those routers also use. -->
            <argLine>${short.life} ${native.access} -XX:+UseParallelGC -XX:ActiveProcessorCount=${router.cores} -Djava.util.concurrent.ForkJoinPool.common.parallelism=32</argLine>
          </configuration>
          <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
        </plugin>
        <!-- Compiles the timeout policy into a module's tests. A test jar would not exist in a build that skips the tests. -->
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.9.1</version>
          <executions>
            <execution><id>shared-tests</id><goals><goal>add-test-source</goal><goal>add-test-resource</goal></goals>
              <configuration>
                <sources><source>${maven.multiModuleProjectDirectory}/tests-integration/src/shared/java</source></sources>
                <resources><resource><directory>${maven.multiModuleProjectDirectory}/tests-integration/src/shared/resources</directory></resource></resources>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId><version>5.1.14</version>
          <configuration>
            <protoc>${protoc.version}</protoc>
            <failOnMissingSources>true</failOnMissingSources>
          </configuration>
          <executions><execution><goals><goal>generate</goal></goals></execution></executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version>
        <executions><execution><id>enforce</id><goals><goal>enforce</goal></goals>
          <configuration>
            <skip>${checks.skip}</skip>
            <rules>
              <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
              <requireJavaVersion><version>[25,)</version></requireJavaVersion>
              <requirePluginVersions/>
              <banDuplicatePomDependencyVersions/>
              <dependencyConvergence/>
              <requireUpperBoundDeps/>
              <bannedDependencies><excludes>
                <exclude>junit:junit</exclude>
                <exclude>log4j:log4j</exclude>
                <exclude>commons-logging:commons-logging</exclude>
                <exclude>org.jline:jline</exclude>
              </excludes></bannedDependencies>
            </rules>
          </configuration></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-serial,-classfile</arg>
            <arg>${warnings}</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
            <!-- By default, the JVM links each string concatenation at its first use, which slows startup. -->
            <arg>-XDstringConcat=inline</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <arg>${lint}</arg>
          </compilerArgs>
          <annotationProcessorPaths>
            <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${error-prone.version}</version></path>
            <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version>
        <configuration>
          <skip>${checks.skip}</skip>
          <java>
            <!-- Generated by tests-integration/generate. -->
            <excludes><exclude>**/client/session/Rpc.java</exclude><exclude>**/edge/api/Operations.java</exclude></excludes>
            <palantirJavaFormat><version>${palantir-format.version}</version></palantirJavaFormat>
            <removeUnusedImports/>
            <formatAnnotations/>
          </java>
        </configuration>
        <executions><execution><id>check-format</id><phase>process-sources</phase><goals><goal>check</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Omits the release artifacts and the class archives. Maven deactivates it as soon as another profile of this file is active,
           so each of them implies "release". -->
      <id>development</id>
      <activation><activeByDefault>true</activeByDefault></activation>
      <properties>
        <release.skip>true</release.skip>
        <optimize.skip>true</optimize.skip>
      </properties>
    </profile>
    <!-- Builds the release artifacts, as do the two flags of released build scripts. -->
    <profile><id>release</id></profile>
    <profile><id>skip-tests</id><activation><property><name>skipTests</name></property></activation></profile>
    <profile><id>installation</id><activation><property><name>maven.test.skip</name></property></activation></profile>
    <profile>
      <!-- The static checks, and the unit tests tagged "extended". -->
      <id>extended</id>
      <activation><property><name>env.CI</name><value>true</value></property></activation>
      <properties>
        <lint>${error-prone.argument}</lint>
        <warnings>-Werror</warnings>
        <spotless.check.skip>false</spotless.check.skip>
        <unit.excluded/>
      </properties>
    </profile>
    <profile>
      <!-- Every test. -->
      <id>long</id>
      <properties>
        <unit.excluded/>
      </properties>
    </profile>
    <profile>
      <!-- Follows "extended", so that it overrides that profile when CI=true. -->
      <id>quick</id>
      <activation><property><name>quick</name></property></activation>
      <properties>
        <checks.skip>true</checks.skip>
        <maven.test.skip>true</maven.test.skip>
        <lint/>
      </properties>
    </profile>
    <profile>
      <!-- Runs only the fuzz tests. Each generates new input for fuzz.seconds. -->
      <id>fuzz</id>
      <properties>
        <fuzz>true</fuzz>
        <fuzz.seconds>60</fuzz.seconds>
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin><artifactId>maven-surefire-plugin</artifactId>
              <configuration>
                <includes><include>**/*FuzzTest.java</include></includes>
                <!-- Jazzer fuzzes only one target per process. -->
                <reuseForks>false</reuseForks>
                <argLine>-Xmx1g</argLine>
                <environmentVariables><JAZZER_FUZZ>1</JAZZER_FUZZ></environmentVariables>
                <systemPropertyVariables>
                  <jazzer.max_duration>${fuzz.seconds}s</jazzer.max_duration>
                  <jazzer.instrument>io.peerlink.**,com.typesafe.config.**</jazzer.instrument>
                </systemPropertyVariables>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
