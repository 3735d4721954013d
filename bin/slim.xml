<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>slim</id>
  <!-- The release archive. It names the files that assembly.xml has put into target/dist, because running PeerLink there can add others. -->
  <formats><format>tar.gz</format></formats>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/dist</directory>
      <outputDirectory>.</outputDirectory>
      <includes><include>bin/*</include></includes>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/dist</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>client/**</include>
        <include>conf/**</include>
        <include>docs/**</include>
        <include>lib/**/*.jar</include>
        <include>lib/native/*</include>
        <include>licenses/**</include>
        <include>ops/**</include>
        <include>proto/**</include>
        <include>*.json</include>
        <include>*.md</include>
        <include>LICENSE</include>
      </includes>
      <excludes>
        <exclude>lib/grpc-netty-shaded-*.jar</exclude>
        <exclude>lib/ratis-thirdparty-misc-*.jar</exclude>
        <exclude>lib/rocksdbjni-*.jar</exclude>
      </excludes>
      <fileMode>0644</fileMode>
    </fileSet>
    <!-- The excluded jars, as strip-jars.xml writes them. -->
    <fileSet>
      <directory>${project.build.directory}/stripped</directory>
      <outputDirectory>lib</outputDirectory>
      <fileMode>0644</fileMode>
    </fileSet>
  </fileSets>
</assembly>
