package process

import (
	"fmt"
	"sync"

	"github.com/ijongo/ijongo/runtime/tool/secret"
)

// keep is how much of a target's output is kept at either end.
const keep = 32 << 10

// An Output keeps the beginning and the end of what a target prints. A panic is at the
// end, its cause often at the beginning.
type Output struct {
	mu   sync.Mutex
	head []byte
	tail [keep]byte
	n    int // bytes after the head

	secrets *secret.Hider
}

func (o *Output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	k := min(keep-len(o.head), len(p))
	o.head = append(o.head, p[:k]...)
	for rest := p[k:]; len(rest) > 0; {
		k := copy(o.tail[o.n%keep:], rest)
		o.n += k
		rest = rest[k:]
	}
	return len(p), nil
}

func (o *Output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.n <= keep {
		return o.secrets.Hide(string(o.head) + string(o.tail[:o.n]))
	}
	at := o.n % keep
	return o.secrets.Hide(fmt.Sprintf("%s\n[... %d bytes left out ...]\n%s%s", o.head, o.n-keep, o.tail[at:], o.tail[:at]))
}
