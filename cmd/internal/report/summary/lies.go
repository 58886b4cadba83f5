package summary

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// lies says what faulty nodes have done, and what has come of the lies about each field.
func (s *search) lies() {
	n := s.account.Nodes
	if n == nil || n.Faulty == 0 {
		return
	}
	s.say("liars", "in "+plural.Of(n.Faulty, "run")+when(n.Twins > 0, ", %d of them with twins", n.Twins)+
		when(n.Breakdowns > 0, "; they panicked, hung or flooded a link %s, which is not judged", plural.Of(n.Breakdowns, "time"))+
		when(n.MoreFields, "; only the first %d fields are changed", len(n.Fields)), 0, 1)
	if n.DecodeError != "" {
		s.say("liars", "c.Decode has failed"+when(!n.HasDecoded, " for every message")+": "+n.DecodeError, 0)
	}
	var accepted, rejected, refused, unchanged, senders []string
	for _, f := range slices.SortedFunc(slices.Values(n.Fields), func(a, b wire.FieldCount) int {
		return cmp.Or(len(a.Name)-len(b.Name), cmp.Compare(a.Name, b.Name))
	}) {
		switch {
		case f.Accepted > 0:
			accepted = append(accepted, f.Name)
		case f.Changed > 0:
			rejected = append(rejected, f.Name)
		case f.Refused > 0:
			refused = append(refused, f.Name)
		case f.MayChange:
			unchanged = append(unchanged, f.Name)
		default:
			senders = append(senders, f.Name)
		}
	}
	list := func(what string, fields []string, ranks ...int) {
		s.list(row{Label: "fields", Lead: fmt.Sprintf("%d %s: ", len(fields), what), Items: fields}, ranks...)
	}
	list("changed and accepted", accepted, 0, 6)
	list("changed but never accepted", rejected, 1, 6)
	list("always refused or undone by c.Sign or c.Encode", refused, 3)
	list("never changed", unchanged, 1)
	list("left alone, as they seem to name the sender", senders, 4)
}

func (s *search) signLies() string {
	n := s.account.Nodes
	if n == nil || n.Faulty < fewRuns {
		return ""
	}
	if n.DecodeError != "" && !n.HasDecoded {
		return "fix c.Decode: it reads no message, so lies see only bytes"
	}
	if len(n.Fields) == 0 {
		return "let the nodes use env.Send, calls or datagrams: lies do not apply to TCP streams, and no other message was seen"
	}
	isChanged := slices.ContainsFunc(n.Fields, func(f wire.FieldCount) bool { return f.Changed+f.Refused > 0 })
	isAccepted := slices.ContainsFunc(n.Fields, func(f wire.FieldCount) bool { return f.Accepted > 0 })
	return when(isChanged && !isAccepted,
		"check c.Sign, or set c.Decode and c.Encode for bytes: no honest node has accepted a changed message")
}
