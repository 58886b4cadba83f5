<?xml version="1.0" encoding="UTF-8"?>
<UCIS ucisVersion="1.0" writtenBy="ijongo" writtenTime="1970-01-01T00:00:00">
	<sourceFiles fileName="(none)" id="1"></sourceFiles>
	<sourceFiles fileName="node.go" id="2"></sourceFiles>
	<historyNodes historyNodeId="0" logicalName="example.com/stored" kind="test" testStatus="true" date="1970-01-01T00:00:00" toolCategory="UCIS:simulator" ucisVersion="1.0" vendorId="ijongo" vendorTool="ijongo" vendorToolVersion="1">
		<userAttr key="ijongo" type="str">{&#34;Module&#34;:&#34;example.com/stored&#34;,&#34;Manifest&#34;:&#34;fd5b28db07260696&#34;,&#34;Runs&#34;:1,&#34;Time&#34;:0}</userAttr>
	</historyNodes>
	<instanceCoverages name="example.com/stored" key="example.com/stored" moduleName="example.com/stored">
		<id file="1" line="1" inlineCount="1"></id>
		<assertionCoverage>
			<assertion name="n.Term &gt;= 0" assertionKind="assert">
				<passBin alias="held">
					<contents coverageCount="2"></contents>
					<userAttr key="ijongo" type="str">{&#34;First&#34;:&#34;example.com/stored.TestElect&#34;}</userAttr>
				</passBin>
				<attemptBin alias="evaluated">
					<contents coverageCount="2"></contents>
					<userAttr key="ijongo" type="str">{&#34;N&#34;:1,&#34;First&#34;:&#34;example.com/stored.TestElect&#34;}</userAttr>
				</attemptBin>
				<userAttr key="ijongo" type="str">{&#34;N&#34;:0,&#34;Item&#34;:{&#34;Kind&#34;:&#34;always&#34;,&#34;Package&#34;:&#34;example.com/stored&#34;,&#34;Name&#34;:&#34;n.Term \u003e= 0&#34;,&#34;Key&#34;:&#34;example.com/stored.(*Node).Step#1&#34;,&#34;Pos&#34;:&#34;node.go:26:2&#34;,&#34;Bins&#34;:null}}</userAttr>
			</assertion>
			<assertion name="late" assertionKind="cover">
				<coverBin alias="true">
					<contents coverageCount="0"></contents>
				</coverBin>
				<attemptBin alias="evaluated">
					<contents coverageCount="2"></contents>
					<userAttr key="ijongo" type="str">{&#34;N&#34;:1,&#34;First&#34;:&#34;example.com/stored.TestElect&#34;}</userAttr>
				</attemptBin>
				<userAttr key="ijongo" type="str">{&#34;N&#34;:1,&#34;Item&#34;:{&#34;Kind&#34;:&#34;sometimes&#34;,&#34;Package&#34;:&#34;example.com/stored&#34;,&#34;Name&#34;:&#34;late&#34;,&#34;Key&#34;:&#34;example.com/stored:late&#34;,&#34;Expr&#34;:&#34;late = n.Term \u003e 1\u003c\u003c30 ; rare&#34;,&#34;Pos&#34;:&#34;node.go:27:2&#34;,&#34;Bins&#34;:null,&#34;Rare&#34;:true}}</userAttr>
			</assertion>
			<assertion name="elected" assertionKind="cover">
				<coverBin alias="hit">
					<contents coverageCount="1"></contents>
					<userAttr key="ijongo" type="str">{&#34;First&#34;:&#34;example.com/stored.TestElect&#34;}</userAttr>
				</coverBin>
				<userAttr key="ijongo" type="str">{&#34;N&#34;:2,&#34;Item&#34;:{&#34;Kind&#34;:&#34;cover&#34;,&#34;Package&#34;:&#34;example.com/stored&#34;,&#34;Name&#34;:&#34;elected&#34;,&#34;Key&#34;:&#34;example.com/stored:elected&#34;,&#34;Pos&#34;:&#34;node.go:36:20&#34;,&#34;Bins&#34;:null}}</userAttr>
			</assertion>
		</assertionCoverage>
		<covergroupCoverage>
			<cgInstance name="node" key="example.com/stored:node">
				<options></options>
				<cgId cgName="node" moduleName="example.com/stored">
					<cginstSourceId file="2" line="19" inlineCount="1"></cginstSourceId>
					<cgSourceId file="2" line="19" inlineCount="1"></cgSourceId>
				</cgId>
				<coverpoint name="role" key="point example.com/stored:node.point.role" exprString="role = n.Role">
					<options></options>
					<coverpointBin name="Follower" key="0" type="bins">
						<range from="0" to="0">
							<contents coverageCount="0"></contents>
						</range>
					</coverpointBin>
					<coverpointBin name="Candidate" key="1" type="bins">
						<range from="1" to="1">
							<contents coverageCount="1"></contents>
						</range>
						<userAttr key="ijongo" type="str">{&#34;First&#34;:&#34;example.com/stored.TestElect&#34;}</userAttr>
					</coverpointBin>
					<coverpointBin name="Leader" key="2" type="bins">
						<range from="2" to="2">
							<contents coverageCount="1"></contents>
						</range>
						<userAttr key="ijongo" type="str">{&#34;First&#34;:&#34;example.com/stored.TestElect&#34;}</userAttr>
					</coverpointBin>
					<coverpointBin name="outside" key="3" type="ignore">
						<range from="3" to="3">
							<contents coverageCount="0"></contents>
						</range>
					</coverpointBin>
					<coverpointBin name="skipped" key="4" type="ignore">
						<range from="4" to="4">
							<contents coverageCount="0"></contents>
						</range>
					</coverpointBin>
					<userAttr key="ijongo" type="str">{&#34;N&#34;:3,&#34;Item&#34;:{&#34;Kind&#34;:&#34;point&#34;,&#34;Package&#34;:&#34;example.com/stored&#34;,&#34;Group&#34;:&#34;node&#34;,&#34;Name&#34;:&#34;role&#34;,&#34;Key&#34;:&#34;example.com/stored:node.point.role&#34;,&#34;Expr&#34;:&#34;role = n.Role&#34;,&#34;Pos&#34;:&#34;node.go:19:1&#34;,&#34;Bins&#34;:null,&#34;Goal&#34;:&#34;election&#34;}}</userAttr>
				</coverpoint>
				<coverpoint name="term" key="point example.com/stored:node.point.term" exprString="term = n.Term ; bins 0, 1, 2.. ; weight 2">
					<options weight="2"></options>
					<coverpointBin name="0" key="0" type="bins">
						<range from="0" to="0">
							<contents coverageCount="0"></contents>
						</range>
					</coverpointBin>
					<coverpointBin name="1" key="1" type="bins">
						<range from="1" to="1">
							<contents coverageCount="2"></contents>
						</range>
						<userAttr key="ijongo" type="str">{&#34;First&#34;:&#34;example.com/stored.TestElect&#34;}</userAttr>
					</coverpointBin>
					<coverpointBin name="2.." key="2" type="bins">
						<range from="2" to="9223372036854775807">
							<contents coverageCount="0"></contents>
						</range>
					</coverpointBin>
					<coverpointBin name="outside" key="3" type="ignore">
						<range from="3" to="3">
							<contents coverageCount="0"></contents>
						</range>
					</coverpointBin>
					<coverpointBin name="skipped" key="4" type="ignore">
						<range from="4" to="4">
							<contents coverageCount="0"></contents>
						</range>
					</coverpointBin>
					<userAttr key="ijongo" type="str">{&#34;N&#34;:4,&#34;Item&#34;:{&#34;Kind&#34;:&#34;point&#34;,&#34;Package&#34;:&#34;example.com/stored&#34;,&#34;Group&#34;:&#34;node&#34;,&#34;Name&#34;:&#34;term&#34;,&#34;Key&#34;:&#34;example.com/stored:node.point.term&#34;,&#34;Expr&#34;:&#34;term = n.Term ; bins 0, 1, 2.. ; weight 2&#34;,&#34;Pos&#34;:&#34;node.go:20:1&#34;,&#34;Bins&#34;:null,&#34;Weight&#34;:2,&#34;Goal&#34;:&#34;election&#34;}}</userAttr>
				</coverpoint>
				<coverpoint name="role.trans" key="trans example.com/stored:node.trans.role" exprString="role: all">
					<options></options>
					<coverpointBin name="Follower=&gt;Candidate" key="0" type="bins">
						<sequence>
							<contents coverageCount="0"></contents>
							<seqValue>0</seqValue>
							<seqValue>1</seqValue>
						</sequence>
						<userAttr key="ijongo" type="str">{&#34;At&#34;:[0,1]}</userAttr>
					</coverpointBin>
					<coverpointBin name="Follower=&gt;Leader" key="1" type="bins">
						<sequence>
							<contents coverageCount="0"></contents>
							<seqValue>0</seqValue>
							<seqValue>2</seqValue>
						</sequence>
						<userAttr key="ijongo" type="str">{&#34;At&#34;:[0,2]}</userAttr>
					</coverpointBin>
					<coverpointBin name="Candidate=&gt;Follower" key="2" type="bins">
						<sequence>
							<contents coverageCount="0"></contents>
							<seqValue>1</seqValue>
							<seqValue>0</seqValue>
						</sequence>
						<userAttr key="ijongo" type="str">{&#34;At&#34;:[1,0]}</userAttr>
					</coverpointBin>
					<coverpointBin name="Candidate=&gt;Leader" key="3" type="bins">
						<sequence>
							<contents coverageCount="1"></contents>
							<seqValue>1</seqValue>
							<seqValue>2</seqValue>
						</sequence>
						<userAttr key="ijongo" type="str">{&#34;At&#34;:[1,2],&#34;First&#34;:&#34;example.com/stored.TestElect&#34;}</userAttr>
					</coverpointBin>
					<coverpointBin name="Leader=&gt;Follower" key="4" type="bins">
						<sequence>
							<contents coverageCount="0"></contents>
							<seqValue>2</seqValue>
							<seqValue>0</seqValue>
						</sequence>
						<userAttr key="ijongo" type="str">{&#34;At&#34;:[2,0]}</userAttr>
					</coverpointBin>
					<coverpointBin name="Leader=&gt;Candidate" key="5" type="bins">
						<sequence>
							<contents coverageCount="0"></contents>
							<seqValue>2</seqValue>
							<seqValue>1</seqValue>
						</sequence>
						<userAttr key="ijongo" type="str">{&#34;At&#34;:[2,1]}</userAttr>
					</coverpointBin>
					<userAttr key="ijongo" type="str">{&#34;N&#34;:6,&#34;Item&#34;:{&#34;Kind&#34;:&#34;trans&#34;,&#34;Package&#34;:&#34;example.com/stored&#34;,&#34;Group&#34;:&#34;node&#34;,&#34;Name&#34;:&#34;role&#34;,&#34;Key&#34;:&#34;example.com/stored:node.trans.role&#34;,&#34;Expr&#34;:&#34;role: all&#34;,&#34;Pos&#34;:&#34;node.go:22:1&#34;,&#34;Bins&#34;:null,&#34;Goal&#34;:&#34;election&#34;}}</userAttr>
				</coverpoint>
				<coverpoint name="term.trans" key="trans example.com/stored:node.trans.term" exprString="term: 0=&gt;1, 0=&gt;1=&gt;&#34;2..&#34;">
					<options></options>
					<coverpointBin name="0=&gt;1" key="0" type="bins">
						<sequence>
							<contents coverageCount="0"></contents>
							<seqValue>0</seqValue>
							<seqValue>1</seqValue>
						</sequence>
						<userAttr key="ijongo" type="str">{&#34;At&#34;:[0,1]}</userAttr>
					</coverpointBin>
					<coverpointBin name="0=&gt;1=&gt;&#34;2..&#34;" key="1" type="bins">
						<sequence>
							<contents coverageCount="0"></contents>
							<seqValue>0</seqValue>
							<seqValue>1</seqValue>
							<seqValue>5</seqValue>
						</sequence>
					</coverpointBin>
					<userAttr key="ijongo" type="str">{&#34;N&#34;:7,&#34;Item&#34;:{&#34;Kind&#34;:&#34;trans&#34;,&#34;Package&#34;:&#34;example.com/stored&#34;,&#34;Group&#34;:&#34;node&#34;,&#34;Name&#34;:&#34;term&#34;,&#34;Key&#34;:&#34;example.com/stored:node.trans.term&#34;,&#34;Expr&#34;:&#34;term: 0=\u003e1, 0=\u003e1=\u003e\&#34;2..\&#34;&#34;,&#34;Pos&#34;:&#34;node.go:23:1&#34;,&#34;Bins&#34;:null,&#34;Goal&#34;:&#34;election&#34;}}</userAttr>
				</coverpoint>
				<coverpoint name="won" key="seq example.com/stored:node.seq.won" exprString="won: role == Candidate =&gt; role == Leader">
					<options></options>
					<coverpointBin name="1/2 role == Candidate" key="0" type="bins">
						<range from="0" to="0">
							<contents coverageCount="1"></contents>
						</range>
						<userAttr key="ijongo" type="str">{&#34;First&#34;:&#34;example.com/stored.TestElect&#34;}</userAttr>
					</coverpointBin>
					<coverpointBin name="2/2 role == Leader" key="1" type="bins">
						<range from="1" to="1">
							<contents coverageCount="1"></contents>
						</range>
						<userAttr key="ijongo" type="str">{&#34;First&#34;:&#34;example.com/stored.TestElect&#34;}</userAttr>
					</coverpointBin>
					<coverpointBin name="vacuous" key="2" type="ignore">
						<range from="2" to="2">
							<contents coverageCount="0"></contents>
						</range>
					</coverpointBin>
					<userAttr key="ijongo" type="str">{&#34;N&#34;:8,&#34;Item&#34;:{&#34;Kind&#34;:&#34;seq&#34;,&#34;Package&#34;:&#34;example.com/stored&#34;,&#34;Group&#34;:&#34;node&#34;,&#34;Name&#34;:&#34;won&#34;,&#34;Key&#34;:&#34;example.com/stored:node.seq.won&#34;,&#34;Expr&#34;:&#34;won: role == Candidate =\u003e role == Leader&#34;,&#34;Pos&#34;:&#34;node.go:24:1&#34;,&#34;Bins&#34;:null,&#34;Goal&#34;:&#34;election&#34;}}</userAttr>
				</coverpoint>
				<cross name="role*term" key="example.com/stored:node.cross.role*term">
					<options at_least="2"></options>
					<crossExpr>role</crossExpr>
					<crossExpr>term</crossExpr>
					<crossBin name="Follower*0" key="0" type="default">
						<index>0</index>
						<index>0</index>
						<contents coverageCount="0"></contents>
					</crossBin>
					<crossBin name="Follower*1" key="1" type="default">
						<index>0</index>
						<index>1</index>
						<contents coverageCount="0"></contents>
					</crossBin>
					<crossBin name="Follower*2.." key="2" type="default">
						<index>0</index>
						<index>2</index>
						<contents coverageCount="0"></contents>
					</crossBin>
					<crossBin name="Candidate*0" key="3" type="default">
						<index>1</index>
						<index>0</index>
						<contents coverageCount="0"></contents>
					</crossBin>
					<crossBin name="Candidate*1" key="4" type="default">
						<index>1</index>
						<index>1</index>
						<contents coverageCount="1"></contents>
						<userAttr key="ijongo" type="str">{&#34;First&#34;:&#34;example.com/stored.TestElect&#34;}</userAttr>
					</crossBin>
					<crossBin name="Candidate*2.." key="5" type="default">
						<index>1</index>
						<index>2</index>
						<contents coverageCount="0"></contents>
					</crossBin>
					<crossBin name="Leader*0" key="6" type="default">
						<index>2</index>
						<index>0</index>
						<contents coverageCount="0"></contents>
					</crossBin>
					<crossBin name="Leader*1" key="7" type="default">
						<index>2</index>
						<index>1</index>
						<contents coverageCount="1"></contents>
						<userAttr key="ijongo" type="str">{&#34;First&#34;:&#34;example.com/stored.TestElect&#34;}</userAttr>
					</crossBin>
					<crossBin name="Leader*2.." key="8" type="default">
						<index>2</index>
						<index>2</index>
						<contents coverageCount="0"></contents>
					</crossBin>
					<userAttr key="ijongo" type="str">{&#34;N&#34;:5,&#34;Item&#34;:{&#34;Kind&#34;:&#34;cross&#34;,&#34;Package&#34;:&#34;example.com/stored&#34;,&#34;Group&#34;:&#34;node&#34;,&#34;Name&#34;:&#34;role*term&#34;,&#34;Key&#34;:&#34;example.com/stored:node.cross.role*term&#34;,&#34;Expr&#34;:&#34;role*term ; atleast 2&#34;,&#34;Pos&#34;:&#34;node.go:21:1&#34;,&#34;Axes&#34;:[{&#34;Name&#34;:&#34;role&#34;,&#34;Bins&#34;:[&#34;Follower&#34;,&#34;Candidate&#34;,&#34;Leader&#34;]},{&#34;Name&#34;:&#34;term&#34;,&#34;Bins&#34;:[&#34;0&#34;,&#34;1&#34;,&#34;2..&#34;]}],&#34;Bins&#34;:null,&#34;AtLeast&#34;:2,&#34;Goal&#34;:&#34;election&#34;}}</userAttr>
				</cross>
			</cgInstance>
		</covergroupCoverage>
	</instanceCoverages>
</UCIS>
