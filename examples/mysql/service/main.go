// Command service records orders in MySQL. It answers PUT /schema, POST /orders/NAME and GET /orders.
package main

import (
	"database/sql"
	"flag"
	"fmt"
	"log"
	"net"
	"net/http"
	"strings"

	_ "github.com/go-sql-driver/mysql"
)

func main() {
	var s store
	dsn := flag.String("dsn", "", "the data source name of the database")
	flag.BoolVar(&s.unique, "unique", true, "give the names of orders a unique key")
	flag.BoolVar(&s.autocommit, "autocommit", true, "insert without an explicit transaction")
	flag.Parse()

	var err error
	if s.db, err = sql.Open("mysql", *dsn); err != nil {
		log.Fatal(err)
	}
	handle("PUT /schema", func(*http.Request) ([]string, error) { return nil, s.createTable() })
	handle("POST /orders/{name}", func(r *http.Request) ([]string, error) { return nil, s.add(r.PathValue("name")) })
	handle("GET /orders", func(*http.Request) ([]string, error) { return s.list() })

	listener, err := net.Listen("tcp", ":8080")
	if err != nil {
		log.Fatal(err)
	}
	log.Print("listening")
	log.Fatal(http.Serve(listener, nil))
}

// handle answers requests with the words that do returns, or with its error.
func handle(pattern string, do func(*http.Request) ([]string, error)) {
	http.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		words, err := do(r)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		fmt.Fprintln(w, strings.Join(words, " "))
	})
}
