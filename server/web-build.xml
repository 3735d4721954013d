<?xml version="1.0" encoding="UTF-8"?>
<!-- Maven's steps for the npm workspace in this directory. The property "output" names the directory for the bundles. -->
<project name="web" basedir=".">
  <uptodate property="installed" srcfile="package-lock.json" targetfile="node_modules/.package-lock.json"/>
  <uptodate property="bundled" targetfile="${output}/.built">
    <srcfiles dir="." includes="ui/** chat/** console/** scripts/** package*.json tsconfig.json" excludes="*/test/** **/node_modules/**"/>
    <srcfiles dir="../client/js/src"/>
  </uptodate>

  <target name="bundle" unless="bundled">
    <antcall target="install"/>
    <delete dir="${output}"/>
    <!-- The stamp has the time of the start, so that a file that is saved during the build counts as newer. -->
    <touch file="${output}/.building" mkdirs="true" verbose="false"/>
    <exec executable="npm" failonerror="true"><arg line="run --silent build"/><arg value="${output}"/></exec>
    <move file="${output}/.building" tofile="${output}/.built" preservelastmodified="true"/>
  </target>

  <target name="test" unless="test">
    <antcall target="install"/>
    <exec executable="npm" failonerror="true"><arg line="test --silent"/></exec>
  </target>

  <target name="install" depends="require-node" unless="installed">
    <exec executable="npm" failonerror="true"><arg line="ci --include=dev --no-audit --no-fund"/></exec>
  </target>

  <target name="require-node">
    <exec executable="node" failifexecutionfails="false" outputproperty="node.version"><arg value="--version"/></exec>
    <condition property="node.found" value="${node.version}" else="none"><matches string="${node.version}" pattern="^v\d"/></condition>
    <fail message="Building PeerLink needs Node.js 26 or newer, with npm, on the PATH (found: ${node.found}).">
      <condition><not><matches string="${node.found}" pattern="^v(2[6-9]|[3-9]\d)\."/></not></condition>
    </fail>
  </target>
</project>
