//go:build go1.27

package probe

// A SenderUse says what the functions that have got messages do with the argument that names the sender.
type SenderUse uint8

// The bits of a SenderUse. Neither is set in a build that is not instrumented.
const (
	ReadsSender SenderUse = 1 << iota
	IgnoresSender
)

// senderUse is where the next call of NoteSender goes, or nil.
var senderUse *SenderUse

// WatchSender lets the function that gets the next message add to use. The functions that it calls in turn do not.
//
//go:norace
func (Run) WatchSender(use *SenderUse) { senderUse = use }

// NoteSender begins each function through which a node may get a message. Generated code alone uses it.
//
//go:norace
func NoteSender(use SenderUse) {
	if senderUse != nil {
		*senderUse |= use
		senderUse = nil
	}
}
