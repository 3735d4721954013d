<?xml version="1.0" encoding="UTF-8"?>
<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0 https://maven.apache.org/xsd/assembly-component-2.2.0.xsd">
  <!-- Both archives hold the files that assembly.xml has put into target/dist. Running PeerLink from there can add others, such as data. -->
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
      <fileMode>0644</fileMode>
    </fileSet>
  </fileSets>
</component>
