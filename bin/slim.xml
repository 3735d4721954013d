<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>slim</id>
  <!-- The release archive without its Maven repository. -->
  <formats><format>tar.gz</format></formats>
  <componentDescriptors><componentDescriptor>archived-files.xml</componentDescriptor></componentDescriptors>
</assembly>
