//go:build go1.27

package tamper

import (
	"encoding/json"
	"math/big"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

type (
	signature struct{ Signer, Round int }
	vote      struct {
		Round int8
		Sig   *signature
	}
	// message has the shapes of generated protobuf types: bookkeeping, optional numbers and a oneof.
	message struct {
		sizeCache int32
		mu        sync.Mutex
		Term      *uint64     `json:",omitempty"`
		Body      any         `json:",omitempty"`
		Votes     []vote      `json:",omitempty"`
		ByNode    map[int]int `json:",omitempty"`
		Hash      string      `json:",omitempty"`
		Final     bool        `json:",omitempty"`
		Next      *message    `json:",omitempty"`
	}
)

// These types are as gogo generates them, with tags and without ProtoReflect.
type (
	packet struct {
		Term          *uint64 `protobuf:"varint,1,opt,name=term" json:",omitempty"`
		Head          *header `protobuf:"bytes,2,req,name=head" json:",omitempty"`
		Body          isBody  `protobuf_oneof:"body" json:",omitempty"`
		Name          string  `protobuf:"bytes,5,opt,name=name,proto3" json:",omitempty"`
		Data          []byte  `protobuf:"bytes,6,opt,name=data" json:",omitzero"`
		Cached        int     `json:",omitempty"`
		XXX_sizecache int32   `json:",omitempty"`
	}
	header struct {
		ID *int32 `protobuf:"varint,1,req,name=id"`
	}
	isBody     interface{ isBody() }
	packetPing struct {
		Ping *header `protobuf:"bytes,3,opt,name=ping,oneof"`
	}
	packetCount struct {
		Count int8 `protobuf:"varint,4,opt,name=count,oneof"`
	}
)

func (*packet) ProtoMessage()            {}
func (*packet) XXX_OneofWrappers() []any { return []any{(*packetPing)(nil), (*packetCount)(nil)} }
func (*header) ProtoMessage()            {}
func (*packetPing) isBody()              {}
func (*packetCount) isBody()             {}

var sealed = Sealed{reflect.TypeFor[signature]()}

func actionOf(t testing.TB, lie string) scenario.Action {
	s, err := scenario.Parse([]byte("ijongo scenario 3 for nodes\n" + lie + " in M from a to b"))
	if err != nil {
		t.Fatal(err)
	}
	return s.Steps[0].Action
}

func TestApply(t *testing.T) {
	votes := []vote{{1, &signature{1, 1}}, {Round: 2}}
	earlier := []*Earlier{{Content: &message{Hash: "bb", Term: new(uint64(7))}}, {Content: &message{Hash: "cc", Votes: votes}}}
	earlier = append(earlier, &Earlier{Content: "\xff"})
	head := &header{new(int32(5))}
	for _, test := range []struct {
		message   any
		lie, want string // as JSON, or "" if the lie does not apply
	}{
		{&message{Term: new(uint64(0))}, "change Term by -1", `{"Term":18446744073709551615}`},
		{&message{}, "change Term by 1", ""},
		{&message{}, "change Term to earlier", `{"Term":7}`},
		{&message{Term: new(uint64(3))}, "change Term to zero", `{"Term":0}`},
		{&message{Term: new(uint64(3))}, "omit Term", `{}`},
		{&message{Body: vote{Round: 1}}, "change Body.Round to min", `{"Body":{"Round":-128,"Sig":null}}`},
		{&message{Body: &vote{Round: 1}}, "change Body.Round to max", `{"Body":{"Round":127,"Sig":null}}`},
		{&message{Body: 5}, "change Body.Round by 1", ""},
		{&message{}, "change Final to max", `{"Final":true}`},
		{&message{}, "change Final to zero", ""},
		{&message{Hash: "aa"}, "change Hash to 2nd earlier", `{"Hash":"cc"}`},
		{&message{Hash: "cc"}, "change Hash to 9th earlier", `{"Hash":"bb"}`},
		{&message{Hash: "aa"}, "change Hash[0] by 1", ""},
		{&message{Votes: votes}, "omit Votes[2]", `{"Votes":[{"Round":2,"Sig":null}]}`},
		{&message{Votes: votes[1:]}, "repeat Votes[0]", `{"Votes":[{"Round":2,"Sig":null},{"Round":2,"Sig":null}]}`},
		{&message{Votes: votes[1:]}, "change Votes[0].Sig to earlier", `{"Votes":[{"Round":2,"Sig":{"Signer":1,"Round":1}}]}`},
		{&message{}, "change Votes to earlier", ""}, // that message was a lie
		{&message{Votes: votes}, "change Votes[0].Sig.Round by 1", ""},
		{&message{ByNode: map[int]int{5: 1, 3: 2}}, "change ByNode[0] by 1", `{"ByNode":{"3":3,"5":1}}`},
		{&message{ByNode: map[int]int{5: 1, 3: 2}}, "omit ByNode[1]", `{"ByNode":{"3":2}}`},
		{&message{ByNode: map[int]int{4: 1, 3: 2}}, "repeat ByNode[0]", `{"ByNode":{"3":2,"4":1,"5":2}}`},
		{&message{sizeCache: 1}, "change sizeCache by 1", ""},
		{&message{mu: sync.Mutex{}}, "change mu.mu.state by 1", ""},
		{&message{}, "omit Final", ""},
		{4, "change value by 1", "5"},
		{[]int{1, 2}, "omit value[0]", "[2]"},
		{[]byte{1, 2}, "omit value[0]", ""},
		{4, "change Term by 1", ""},

		{&packet{}, "change Term by 1", ""},
		{&packet{XXX_sizecache: 3}, "change missing Term by 1", `{"Term":1}`},
		{&packet{Term: new(uint64(3))}, "change missing Term by 1", ""},
		{&message{}, "change missing Term by 1", ""},
		{&packet{}, "change missing Data to zero", `{"Data":""}`},
		{&packet{Data: []byte{}}, "omit Data", `{}`},
		{&packet{Head: head}, "omit Head", `{"Head":{"ID":0}}`},
		{&packet{Head: head}, "change Head to zero", `{"Head":{"ID":0}}`},
		{&packet{Head: &header{new(int32(0))}}, "omit Head.ID", ""},
		{&packet{Body: &packetPing{head}}, "omit Body.Ping", `{"Body":{"Ping":{"ID":0}}}`},
		{&packet{Body: &packetPing{head}}, "change Body to zero", `{"Body":{"Ping":{"ID":0}}}`},
		{&packet{Body: &packetPing{head}}, "omit Body", `{}`},
		{&packet{Body: &packetPing{head}}, "change Body.Count to max", ""},
		{&packet{Body: &packetPing{head}}, "change missing Body.Count to max", `{"Body":{"Count":127}}`},
		{&packet{}, "change missing Body.Ping to zero", `{"Body":{"Ping":{"ID":0}}}`},
		{&packet{Name: "a"}, "change Name to earlier", ""},
		{&packet{}, "change Cached by 1", ""},
	} {
		before := deep.Hash(test.message)
		a := actionOf(t, test.lie)
		var got []byte
		if r, ok := sealed.Apply(test.message, a.Verb, &a.Lie, slices.Values(earlier)); ok {
			got, _ = json.Marshal(r.Message) // an error leaves it empty
		}
		if string(got) != test.want {
			t.Errorf("%s: got %s, want %s", test.lie, got, test.want)
		}
		if deep.Hash(test.message) != before {
			t.Errorf("%s has changed the original", test.lie)
		}
	}
}

func TestCatalog(t *testing.T) {
	type full struct {
		From   string
		Round  uint
		At     time.Time
		Amount *big.Int
		Hash   [4]byte
		Votes  []vote
		Done   chan bool
	}
	var c Catalog
	for sender, name := range []string{"a", "b"} {
		c.Learn(sealed, "M", full{From: name, Amount: big.NewInt(1), Votes: []vote{{1, &signature{}}}}, sender, 1)
	}
	var got []string
	for _, f := range c.Fields {
		if f.NamesSender {
			got = append(got, "sender")
		}
		got = append(got, f.Path)
	}
	if want := "sender From Round At Amount Hash Votes Votes[] Votes[].Round Votes[].Sig"; strings.Join(got, " ") != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestWalkEndsInACycle(t *testing.T) {
	m := new(message)
	m.Next = m
	m.Body = m
	parts := 0
	sealed.Walk(m, func(Part) bool {
		parts++
		return true
	})
	if parts < maxDepth || parts > maxParts {
		t.Errorf("%d parts", parts)
	}
}

func BenchmarkApply(b *testing.B) {
	m := &message{Body: vote{1, &signature{}}}
	a := actionOf(b, "change Body.Round by 1")
	for b.Loop() {
		sealed.Apply(m, a.Verb, &a.Lie, nil)
	}
}
