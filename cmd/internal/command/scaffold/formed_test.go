package scaffold

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestExamine(t *testing.T) {
	const follower = `entering follower state: follower="Node at a [Follower]" leader-address= leader-id=`
	read, added := wire.OpKind{Name: "read", OK: 9}, wire.OpKind{Name: "add", OK: 1}
	for _, c := range []struct {
		packets, log string
		kinds        []wire.OpKind
		want         string
	}{
		{"a>a harness>b", "", nil, "a, b, c never talked"},
		{"a>b", "", nil, "c never talked"},
		{"a>harness", "", nil, ""},
		{"a>b c>a", "election-timeout=1s", nil, ""},
		{"a>b c>a", follower + "\nno known peers, aborting election", nil, `a reported "no known peers`},
		{"a>b c>a", "error: No cluster leader", nil, "no machine reported a leader"},
		{"a>b c>a", follower + "\nentering leader state\nnode is not the leader", nil, ""},
		{"a>b c>a", "", []wire.OpKind{read, {Name: "add", Error: "refused"}}, "no add of the workload succeeded (refused)"},
		{"", follower, []wire.OpKind{read, added}, ""},
	} {
		p := &wire.Played{Machines: names(3), Workloads: &wire.Workloads{Kinds: c.kinds}}
		for packet := range strings.FieldsSeq(c.packets) {
			from, to, _ := strings.Cut(packet, ">")
			p.Records = append(p.Records, wire.Record{Kind: wire.Packet, Machine: from, To: to})
		}
		for line := range strings.Lines(c.log) {
			p.Records = append(p.Records, wire.Record{Kind: wire.Printed, Machine: "a", Text: line})
		}
		if e := Examine(p); (e.Unformed == "") != (c.want == "") || !strings.Contains(e.Unformed, c.want) || e.Served != (c.kinds != nil && c.want == "") {
			t.Errorf("%+v: got %+v", c, e)
		}
	}
}
