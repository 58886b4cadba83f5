//go:build gms_pure_go

// Command db is a stand-in for MySQL: go-mysql-server with one empty database, shop, which it keeps in memory.
// It needs the build tag gms_pure_go, without which go-mysql-server links the C++ library ICU.
package main

import (
	"log"
	"time"

	sqle "github.com/dolthub/go-mysql-server"
	"github.com/dolthub/go-mysql-server/memory"
	"github.com/dolthub/go-mysql-server/server"
	"github.com/dolthub/go-mysql-server/sql"
	"github.com/dolthub/vitess/go/mysql"
)

func main() {
	config := server.Config{
		Protocol: "tcp",
		Address:  "db:3306",
		// A client that loses power in a transaction would otherwise block all others.
		ConnReadTimeout: 5 * time.Second,
	}
	provider := memory.NewDBProvider(memory.NewDatabase("shop"))
	engine, sessions := sqle.NewDefault(provider), memory.NewSessionBuilder(provider)
	wrap := func(h mysql.Handler) (mysql.Handler, error) { return &serial{Handler: h}, nil }
	s, err := server.NewServerWithHandler(config, engine, sql.NewContext, sessions, nil, wrap)
	if err != nil {
		log.Fatal(err)
	}
	log.Print("listening")
	log.Fatal(s.Start())
}
