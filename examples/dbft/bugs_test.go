package dbft

// The test here shows a bug of the library without ijongo. It passes as long as the bug is there.

import (
	"testing"

	"github.com/nspcc-dev/dbft"
	realtime "github.com/nspcc-dev/dbft/timer"
)

// TestEarlyCommitsAreNotVerified lets the faulty primary propose one block to two validators, and another to the third.
// The third accepts its block if the commits of the other two, which are for their block, arrive before its proposal.
func TestEarlyCommitsAreNotVerified(t *testing.T) {
	const primary = 1 // of height 1
	first := header{height: 1, nonce: 1}
	second := header{height: 1, nonce: 2}

	left := startValidator(t, 2)
	right := startValidator(t, 3)
	left.receive(proposalOf(primary, first))
	right.receive(proposalOf(primary, first))
	left.receive(right.sent[dbft.PrepareResponseType])
	right.receive(left.sent[dbft.PrepareResponseType])
	left.receive(right.sent[dbft.CommitType], commitOf(primary, first))
	if left.accepted != first {
		t.Fatalf("validator 2 has accepted %v, want %v", left.accepted, first)
	}

	inOrder := startValidator(t, 0)
	inOrder.receive(proposalOf(primary, second))
	inOrder.receive(left.sent[dbft.CommitType], right.sent[dbft.CommitType])
	inOrder.receive(commitOf(primary, second))
	if inOrder.accepted != (header{}) {
		t.Fatalf("with the proposal first, validator 0 has accepted %v", inOrder.accepted)
	}

	late := startValidator(t, 0)
	late.receive(left.sent[dbft.CommitType], right.sent[dbft.CommitType])
	late.receive(proposalOf(primary, second))
	late.receive(commitOf(primary, second))
	if late.accepted != second {
		t.Fatalf("with the commits first, validator 0 has not accepted %v: the bug is gone", second)
	}
}

// A validator is honest. Its timer is never read, so it stays in view 0 of height 1.
type validator struct {
	dbft     *dbft.DBFT[hash]
	sent     map[dbft.MessageType]anyPayload
	accepted header
}

func startValidator(t *testing.T, id int) *validator {
	v := &validator{sent: map[dbft.MessageType]anyPayload{}}
	var err error
	v.dbft, err = dbft.New(setConstructors, func(c *dbft.Config[hash]) {
		c.GetValidators = func(...dbft.Transaction[hash]) keys { return keys{0, 1, 2, 3} }
		c.GetKeyPair = func(keys) (int, dbft.PrivateKey, dbft.PublicKey) { return id, id, id }
		c.Timer = realtime.New()
		c.Broadcast = func(p anyPayload) { v.sent[p.Type()] = p }
		c.CurrentHeight = func() uint32 { return 0 }
		c.CurrentBlockHash = func() hash { return 0 }
		c.ProcessBlock = func(b dbft.Block[hash]) error {
			v.accepted = b.(*draft).header
			return nil
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	v.dbft.Start(0)
	return v
}

func (v *validator) receive(payloads ...anyPayload) {
	for _, p := range payloads {
		v.dbft.OnReceive(p)
	}
}

func proposalOf(key int, h header) *payload {
	return signedBy(key, &payload{kind: dbft.PrepareRequestType, height: h.height, body: &request{h.nonce}})
}

func commitOf(key int, h header) *payload {
	return signedBy(key, &payload{kind: dbft.CommitType, height: h.height, body: &commit{nonce: h.nonce}})
}

func signedBy(key int, p *payload) *payload {
	p.from = uint16(key)
	p.resign(key)
	return p
}
