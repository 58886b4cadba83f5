// Server is a memberlist node whose metadata a client can set.
package main

import (
	"flag"
	"fmt"
	"log"
	"net/http"
	"sort"
	"strings"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

type node struct{ meta atomic.Value }

func (n *node) NodeMeta(int) []byte           { return []byte(n.meta.Load().(string)) }
func (*node) NotifyMsg([]byte)                {}
func (*node) GetBroadcasts(int, int) [][]byte { return nil }
func (*node) LocalState(bool) []byte          { return nil }
func (*node) MergeRemoteState([]byte, bool)   {}

func main() {
	name, peers := flag.String("id", "", "the name of this node"), flag.String("peers", "", "the nodes to join")
	flag.Parse()
	n := &node{}
	n.meta.Store("new")
	cfg := memberlist.DefaultLANConfig()
	cfg.Name, cfg.Delegate = *name, n
	m, err := memberlist.Create(cfg)
	if err != nil {
		log.Fatal(err)
	}
	go func() {
		rounds := 0
		for ; ; time.Sleep(time.Second) {
			// The second round tells each peer what the first has learned from the others.
			if rounds++; rounds <= 2 || m.NumMembers() == 1 {
				for _, peer := range strings.Split(*peers, ",") {
					go m.Join([]string{peer}) // one that is down must not delay the others
				}
			}
		}
	}()
	http.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		if r.Method == "PUT" {
			n.meta.Store(r.URL.Path[1:])
			m.UpdateNode(time.Second)
			return
		}
		var all []string
		for _, x := range m.Members() {
			all = append(all, x.Name+"="+string(x.Meta))
		}
		sort.Strings(all)
		fmt.Fprint(w, strings.Join(all, "\n"))
	})
	log.Print("listening on 8080")
	log.Fatal(http.ListenAndServe(":8080", nil))
}
