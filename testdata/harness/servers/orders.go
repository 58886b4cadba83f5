package servers

import (
	"errors"
	"log"
	"os"
	"strings"
	"sync"
)

// ServeOrders logs orders. Its bug: after a kill between a write and its fsync, it finds the order
// in the page cache, and acknowledges the retry without any fsync.
func ServeOrders() {
	var mu sync.Mutex
	f, err := os.OpenFile("log", os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o600)
	if err != nil {
		log.Fatal(err)
	}
	text, _ := os.ReadFile(f.Name()) // the bug: it does not sync what it has read
	have := string(text)
	listen(func(r request) (any, error) {
		mu.Lock()
		defer mu.Unlock()
		if r.Op == "add" && !strings.Contains(have, r.Key) {
			_, err := f.WriteString(r.Key)
			if err = errors.Join(err, f.Sync()); err != nil {
				log.Fatal(err)
			}
			have += r.Key
		}
		return have, nil
	})
}
