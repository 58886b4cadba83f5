package dbft

// This file has the types that every user of the library has to supply.

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/nspcc-dev/dbft"
)

type (
	hash       uint64
	anyPayload = dbft.ConsensusPayload[hash]
	keys       = []dbft.PublicKey
)

func (h hash) String() string { return strconv.FormatUint(uint64(h), 16) }

// A block has no transactions. Its hash is the random nonce of its proposal, and its signature is that hash.
type block struct {
	height uint32
	hash   hash
}

func (b block) String() string { return fmt.Sprintf("block %d (%.4s)", b.height, b.hash) }

func (b block) Hash() hash                               { return b.hash }
func (b block) PrevHash() hash                           { return 0 }
func (b block) MerkleRoot() hash                         { return 0 }
func (b block) Index() uint32                            { return b.height }
func (b block) Signature() []byte                        { return []byte(b.hash.String()) }
func (b block) Sign(dbft.PrivateKey) error               { return nil }
func (b block) Transactions() []dbft.Transaction[hash]   { return nil }
func (b block) SetTransactions([]dbft.Transaction[hash]) {}
func (b block) Verify(_ dbft.PublicKey, s []byte) error {
	if string(s) != b.hash.String() {
		return errors.New("signature of another block")
	}
	return nil
}

// A payload is a message of the consensus. It also serves as its own body, except for a recovery.
type payload struct {
	kind          dbft.MessageType
	height        uint32
	view, newView byte
	from          uint16
	hash          hash
	signature     []byte
	recovery      *recovery
}

func (p *payload) String() string {
	return fmt.Sprintf("%v of height %d, view %d", p.kind, p.height, p.view)
}
func (p *payload) ViewNumber() byte                               { return p.view }
func (p *payload) Type() dbft.MessageType                         { return p.kind }
func (p *payload) Payload() any                                   { return p }
func (p *payload) GetChangeView() dbft.ChangeView                 { return p }
func (p *payload) GetPrepareRequest() dbft.PrepareRequest[hash]   { return p }
func (p *payload) GetPrepareResponse() dbft.PrepareResponse[hash] { return p }
func (p *payload) GetPreCommit() dbft.PreCommit                   { return nil }
func (p *payload) GetCommit() dbft.Commit                         { return p }
func (p *payload) GetRecoveryRequest() dbft.RecoveryRequest       { return p }
func (p *payload) GetRecoveryMessage() dbft.RecoveryMessage[hash] { return p.recovery }
func (p *payload) ValidatorIndex() uint16                         { return p.from }
func (p *payload) SetValidatorIndex(i uint16)                     { p.from = i }
func (p *payload) Height() uint32                                 { return p.height }
func (p *payload) Hash() hash                                     { return p.hash }
func (p *payload) PreparationHash() hash                          { return p.hash }
func (p *payload) Nonce() uint64                                  { return uint64(p.hash) }
func (p *payload) Timestamp() uint64                              { return 0 }
func (p *payload) TransactionHashes() []hash                      { return nil }
func (p *payload) NewViewNumber() byte                            { return p.newView }
func (p *payload) Reason() dbft.ChangeViewReason                  { return dbft.CVTimeout }
func (p *payload) Signature() []byte                              { return p.signature }

// A recovery repeats the payloads that its sender has seen at the current height.
type recovery []anyPayload

func (r *recovery) of(kind dbft.MessageType) (some []anyPayload) {
	for _, p := range *r {
		if p.Type() == kind {
			some = append(some, p)
		}
	}
	return some
}

func (r *recovery) AddPayload(p anyPayload) { *r = append(*r, p) }
func (r *recovery) GetPrepareResponses(anyPayload, keys) []anyPayload {
	return r.of(dbft.PrepareResponseType)
}
func (r *recovery) GetChangeViews(anyPayload, keys) []anyPayload { return r.of(dbft.ChangeViewType) }
func (r *recovery) GetPreCommits(anyPayload, keys) []anyPayload  { return nil }
func (r *recovery) GetCommits(anyPayload, keys) []anyPayload     { return r.of(dbft.CommitType) }
func (r *recovery) PreparationHash() *hash                       { return nil }
func (r *recovery) GetPrepareRequest(anyPayload, keys, uint16) anyPayload {
	if requests := r.of(dbft.PrepareRequestType); len(requests) > 0 {
		return requests[0]
	}
	return nil
}

func setConstructors(c *dbft.Config[hash]) {
	c.NewBlockFromContext = func(x *dbft.Context[hash]) dbft.Block[hash] { return block{x.BlockIndex, hash(x.Nonce)} }
	c.NewPrepareRequest = func(_, nonce uint64, _ []hash) dbft.PrepareRequest[hash] { return &payload{hash: hash(nonce)} }
	c.NewPrepareResponse = func(h hash) dbft.PrepareResponse[hash] { return &payload{hash: h} }
	c.NewChangeView = func(v byte, _ dbft.ChangeViewReason, _ uint64) dbft.ChangeView { return &payload{newView: v} }
	c.NewCommit = func(s []byte) dbft.Commit { return &payload{signature: s} }
	c.NewRecoveryRequest = func(uint64) dbft.RecoveryRequest { return &payload{} }
	c.NewRecoveryMessage = func() dbft.RecoveryMessage[hash] { return &recovery{} }
	c.NewConsensusPayload = func(x *dbft.Context[hash], kind dbft.MessageType, body any) anyPayload {
		p, ok := body.(*payload)
		if !ok {
			p = &payload{recovery: body.(*recovery)}
		}
		p.kind = kind
		p.height = x.BlockIndex
		p.view = x.ViewNumber
		p.from = uint16(x.MyIndex)
		return p
	}
}
