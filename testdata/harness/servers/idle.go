package servers

import (
	"log"
	"net"
	"sync"
)

// ServeInTurns is a correct server. Its workers take turns at waiting for the next connection.
func ServeInTurns() {
	l, err := net.Listen("tcp", ":7000")
	if err != nil {
		log.Fatal(err)
	}
	var turn sync.Mutex
	for range 3 {
		go func() {
			for {
				turn.Lock()
				conn, err := l.Accept()
				turn.Unlock()
				if err == nil {
					conn.Write([]byte("hello"))
					conn.Close()
				}
			}
		}()
	}
	select {}
}
