<UCIS xmlns:ucis="http://www.w3.org/2001/XMLSchema-instance" writtenBy="PyUCIS" writtenTime="2026-11-30T17:27:58" ucisVersion="1.0">
  <sourceFiles fileName="__null__file__" id="1"/>
  <sourceFiles fileName="fifo.sv" id="2"/>
  <historyNodes historyNodeId="0" logicalName="nightly" physicalName="fifo.ucis" kind="1" testStatus="true" simtime="0.0" timeunit="ns" runCwd="." cpuTime="0.0" seed="0" cmd="" args="" compulsory="0" date="2020-02-02T02:02:02" cost="0.0" toolCategory="UCIS:simulator" ucisVersion="1.0" vendorId="unknown" vendorTool="unknown" vendorToolVersion="unknown"/>
  <instanceCoverages name="fifo.top" key="0" instanceId="0" moduleName="work.fifo">
    <id file="1" line="1" inlineCount="1"/>
    <covergroupCoverage>
      <cgInstance name="cg" key="0">
        <options weight="1" goal="100" at_least="1" per_instance="true" merge_instances="true"/>
        <cgId cgName="cg" moduleName="cg">
          <cginstSourceId file="1" line="1" inlineCount="1"/>
          <cgSourceId file="1" line="1" inlineCount="1"/>
        </cgId>
        <coverpoint name="level" key="0">
          <options weight="1" goal="100" at_least="2" auto_bin_max="64" detect_overlap="false"/>
          <coverpointBin name="low" type="bins" key="0">
            <range from="-1" to="-1">
              <contents coverageCount="4"/>
            </range>
          </coverpointBin>
          <coverpointBin name="high" type="bins" key="0">
            <range from="-1" to="-1">
              <contents coverageCount="0"/>
            </range>
          </coverpointBin>
          <coverpointBin name="over" type="illegal" key="0">
            <range from="-1" to="-1">
              <contents coverageCount="0"/>
            </range>
          </coverpointBin>
        </coverpoint>
        <coverpoint name="full" key="0">
          <options weight="1" goal="100" at_least="1" auto_bin_max="64" detect_overlap="false"/>
          <coverpointBin name="no" type="bins" key="0">
            <range from="-1" to="-1">
              <contents coverageCount="4"/>
            </range>
          </coverpointBin>
          <coverpointBin name="yes" type="bins" key="0">
            <range from="-1" to="-1">
              <contents coverageCount="0"/>
            </range>
          </coverpointBin>
        </coverpoint>
        <cross name="level_full" key="0">
          <options weight="1" goal="100" at_least="1"/>
          <crossExpr>level</crossExpr>
          <crossExpr>full</crossExpr>
          <crossBin name="&lt;low,no&gt;" key="0" type="default">
            <index>-1</index>
            <contents coverageCount="4"/>
          </crossBin>
          <crossBin name="&lt;high,yes&gt;" key="0" type="default">
            <index>-1</index>
            <contents coverageCount="0"/>
          </crossBin>
        </cross>
      </cgInstance>
    </covergroupCoverage>
  </instanceCoverages>
</UCIS>
