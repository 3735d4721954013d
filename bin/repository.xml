<?xml version="1.0" encoding="UTF-8"?>
<!-- Lays out the artifacts for applications as a Maven repository. -->
<project default="repository">
  <property name="group" location="target/repository/io/peerlink"/>
  <macrodef name="publish">
    <attribute name="artifact"/>
    <attribute name="module"/>
    <attribute name="pom" default="pom.xml"/>
    <sequential>
      <copy file="../@{module}/@{pom}" tofile="${group}/@{artifact}/${project.version}/@{artifact}-${project.version}.pom"/>
      <copy todir="${group}/@{artifact}/${project.version}">
        <fileset dir="../@{module}/target" includes="@{artifact}-${project.version}*.jar" erroronmissingdir="false"/>
      </copy>
    </sequential>
  </macrodef>
  <target name="repository">
    <delete dir="${group}"/>
    <publish artifact="peerlink" module="."/>
    <publish artifact="peerlink-client" module="client"/>
    <publish artifact="peerlink-statemachine" module="statemachine"/>
    <publish artifact="peerlink-server" module="server"/>
    <publish artifact="peerlink-testkit" module="server/testkit"/>
    <publish artifact="peerlink-client-shaded" module="client/shaded" pom="dependency-reduced-pom.xml"/>
    <copy todir="${group}/peerlink-client-shaded/${project.version}">
      <fileset dir="../client/target" includes="*-${project.version}-sources.jar,*-${project.version}-javadoc.jar"/>
      <globmapper from="peerlink-client-*" to="peerlink-client-shaded-*"/>
    </copy>
    <checksum algorithm="SHA-1" fileext=".sha1">
      <fileset dir="${group}"/>
    </checksum>
  </target>
</project>
