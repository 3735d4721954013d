<?xml version="1.0" encoding="UTF-8"?>
<!-- Copies three jars for the release archive, without the native libraries that it does not need. -->
<project default="strip">
  <macrodef name="strip">
    <attribute name="jar"/>
    <attribute name="excludes"/>
    <sequential>
      <local name="name"/>
      <basename property="name" file="@{jar}"/>
      <zip destfile="target/stripped/${name}" modificationtime="${project.build.outputTimestamp}">
        <zipfileset src="@{jar}" excludes="@{excludes}"/>
      </zip>
    </sequential>
  </macrodef>
  <target name="strip">
    <delete dir="target/stripped"/>
    <!-- Only the library for macOS on Arm remains. Those for Linux are in lib/native. -->
    <strip jar="${org.rocksdb:rocksdbjni:jar}" excludes="*.so,*.dll,*-x86_64.jnilib"/>
    <!-- Routers and the SDK use the JDK's TLS, so BoringSSL is never called. -->
    <strip jar="${io.grpc:grpc-netty-shaded:jar}" excludes="META-INF/native/*tcnative*"/>
    <strip jar="${org.apache.ratis:ratis-thirdparty-misc:jar}" excludes="META-INF/native/*tcnative*"/>
  </target>
</project>
