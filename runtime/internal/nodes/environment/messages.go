//go:build go1.27

package environment

import (
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/network"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// messages copies, names and describes the messages of nodes. It is the only part that looks into them, beside the liars.
type messages struct {
	copier deep.Copier
	kinds  messageKinds
	shared []sharedMessage // of the current run

	heapBefore uint64 // the memory that the process needs without a run
	weighAt    uint64 // the value of copier.Large at which to measure the heap

	current  *current
	learned  *Learned
	network  *network.Network
	options  *Options
	recovery *recovery
	tally    *Tally
	verdict  *Verdict
}

func (ms *messages) init() {
	ms.kinds = messageKinds{ms: ms, fields: map[reflect.Type]int{}, known: map[kindKey]string{}}
	ms.heapBefore, ms.weighAt = liveHeap(), weighEvery
}

func (ms *messages) reset() { ms.shared = ms.shared[:0] }

// A sharedMessage is memory that several nodes can reach, because the user's Copy has not copied it.
type sharedMessage struct {
	original, copied         any
	originalHash, copiedHash uint64 // when it was sent
}

// copyMessage returns the message that the receiver gets.
func (ms *messages) copyMessage(message any) any {
	switch m := message.(type) {
	case *sockets.Packet:
		return m
	case *callMessage:
		return ms.copyCall(m)
	}
	if ms.current.spec.Copy == nil || !ms.current.spec.IsMessage(message) {
		copied, err := ms.copier.Copy(message)
		if err != nil {
			ms.verdict.Refuse(Mistakef("in a message, %v (send only data, or set c.Copy)", err))
		}
		return copied
	}
	defer probe.Hide()() // the receiver reads what c.Copy writes
	copied := ms.current.spec.Copy(message)
	if deep.Shares(message, copied) {
		ms.shared = append(ms.shared, sharedMessage{message, copied, deep.Hash(message), deep.Hash(copied)})
	}
	return copied
}

// verifyShared refuses a run in which a change to a message has reached both its sender and its receiver.
func (ms *messages) verifyShared() {
	for _, s := range ms.shared {
		if deep.Hash(s.original) != s.originalHash && deep.Hash(s.copied) != s.copiedHash {
			ms.verdict.Refuse(Mistakef("nodes share the memory of a %T, and have changed it (let c.Copy copy all that can change, or leave c.Copy out)", s.copied))
			return
		}
	}
}

// word leaves out numbers, which differ between messages of one kind, unless they begin a name such as 0-RTT.
var word = regexp.MustCompile(`(\d+-\pL|[\pL_.-])[\pL_.-]*`)

// copyCall is copyMessage for a call. An error that cannot be copied travels as its text.
func (ms *messages) copyCall(m *callMessage) *callMessage {
	copied := *m
	if m.body != nil {
		copied.body = ms.copyMessage(m.body)
	}
	if m.err != nil {
		if err, mistake := ms.copier.Copy(m.err); mistake == nil {
			copied.err = err.(error)
		} else {
			copied.err = errors.New(m.err.Error())
		}
	}
	return &copied
}

func (ms *messages) isSelected(message any) bool {
	return slices.Contains(ms.options.Experiment.Messages, ms.nameOf(message)) != ms.options.Experiment.OtherMessages
}

// nameOf returns the kind of a message. Bytes have only one kind, so the first word of c.Describe or of their String
// method takes its place.
func (ms *messages) nameOf(message any) string {
	_, isStringer := message.(fmt.Stringer)
	if ms.current.spec.Describe != nil || isStringer && reflect.TypeOf(message).Kind() == reflect.Slice {
		if name := word.FindString(ms.describe(message)); name != "" {
			return name
		}
	}
	return ms.kinds.of(message)
}

// decode returns the result of c.Decode, or nil if that does not apply or fails. It leaves no trace in the run.
func (ms *messages) decode(body any) (decoded any) {
	if ms.current.spec.Decode == nil || !ms.current.spec.IsMessage(body) {
		return nil
	}
	defer probe.Hide()()
	var err error
	probe.Run{}.KeepRandom(func() {
		ms.callHook("c.Decode", "return an error for a message that cannot be read", func() { decoded, err = ms.current.spec.Decode(body) })
	})
	if err != nil {
		ms.learned.DecodeError = err
		return nil
	}
	ms.learned.HasDecoded = true
	return decoded
}

// contentOf returns the part of a message that lies can change, or nil, and reports whether c.Decode has made it.
func (ms *messages) contentOf(message any) (content any, isDecoded bool) {
	body := bodyOf(message)
	if decoded := ms.decode(body); decoded != nil {
		return decoded, true
	}
	return body, false
}

// hasField reports whether a path leads to a part of a message. It leaves no trace in the run.
func (ms *messages) hasField(message any, path string) (has bool) {
	if content, _ := ms.contentOf(message); content != nil {
		probe.Run{}.KeepRandom(func() { has = ms.current.spec.Sealed.HasField(content, path) })
	}
	return has
}

// callHook calls a function of the harness on a message that may be a lie. Its annotations are not judged, and its panic
// is a mistake of the harness.
func (ms *messages) callHook(name, advice string, hook func()) {
	wasJudged := probe.Run{}.Judge(false)
	defer func() {
		probe.Run{}.Judge(wasJudged)
		value := recover()
		if value == nil {
			return
		}
		p := run.PanicOf(value)
		ms.verdict.Refuse(fmt.Errorf("%s%s panics: %v (%s)", placeOf(p), name, p.Value, advice))
	}()
	hook()
}

// describe returns a message in words, without changing the run.
func (ms *messages) describe(message any) string {
	defer probe.Hide()()
	if ms.options.Experiment.WithoutContents {
		return ms.kinds.of(message)
	}
	shown := message // if the closure changed the parameter, every call would allocate
	content := message
	switch m := message.(type) {
	case *sockets.Packet:
		content = nil
		if m.HasData() {
			content = m.Data
		}
	case *callMessage:
		content = m.body
		shown = m.content()
		if m.err != nil {
			content = nil
		}
	}
	if ms.current.spec.Describe != nil && ms.current.spec.IsMessage(content) {
		probe.Run{}.KeepRandom(func() {
			if ms.current.spec.Faulty != 0 { // a lie may lack a part that c.Describe needs, and then gets the default
				defer func() { _ = recover() }()
			}
			shown = ms.current.spec.Describe(content)
		})
	} else if decoded := ms.decode(content); decoded != nil {
		shown = decoded
		if kind := ms.kinds.ofContent(decoded); !strings.HasPrefix(narrate.Describe(decoded), kind) { // a step needs the kind
			shown = kind + " " + narrate.Describe(decoded)
		}
	}
	return narrate.Describe(shown)
}
