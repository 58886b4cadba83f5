// Server replicates a list with seaweedfs/raft. Its arguments are its own name and the members, as in: b a,b,c.
package main

import (
	"fmt"
	"log"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/seaweedfs/raft"
)

// A list is the state machine: a string of values, separated by spaces.
type list struct{ atomic.Value }

func (l *list) Save() ([]byte, error)   { return []byte(l.Load().(string)), nil }
func (l *list) Recovery(b []byte) error { l.Store(string(b)); return nil }

// A command appends its value, if it has one, and returns the list. So reads go through the log too.
type command struct{ Value string }

func (*command) CommandName() string { return "append" }

func (c *command) Apply(ctx raft.Context) (any, error) {
	l := ctx.Server().StateMachine().(*list)
	if c.Value != "" {
		l.Store(l.Load().(string) + " " + c.Value)
	}
	return l.Load(), nil
}

func main() {
	name, members := os.Args[1], strings.Split(os.Args[2], ",")
	raft.RegisterCommand(&command{})
	var state list
	state.Store("")
	transport := raft.NewHTTPTransporter("/raft", time.Second)
	s, err := raft.NewServer(name, ".", transport, &state, nil, "http://"+name+":8080")
	must(err)
	transport.Install(s, http.DefaultServeMux)
	if err := s.LoadSnapshot(); !os.IsNotExist(err) {
		must(err)
	}
	must(s.Init())
	for _, m := range members {
		must(s.AddPeer(m, "http://"+m+":8080"))
	}
	must(s.Start())
	if name == members[0] && s.IsLogEmpty() {
		_, err := s.Do(&raft.DefaultJoinCommand{Name: name, ConnectionString: "http://" + name + ":8080"})
		must(err)
	}
	http.HandleFunc("/do/{value...}", func(w http.ResponseWriter, r *http.Request) {
		if s.State() != raft.Leader {
			http.Error(w, "not the leader", http.StatusMisdirectedRequest)
		} else if values, err := s.Do(&command{r.PathValue("value")}); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		} else {
			fmt.Fprint(w, values)
		}
	})
	http.HandleFunc("/local", func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, state.Load()) })
	http.HandleFunc("/snapshot", func(w http.ResponseWriter, r *http.Request) {
		if err := s.TakeSnapshot(); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
	log.Print("listening on :8080")
	log.Fatal(http.ListenAndServe(":8080", nil))
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
