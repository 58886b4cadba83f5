// Server is package server as a program. Its arguments are the configuration.
package main

import (
	"os"

	"example.com/verdicts/server"
)

func main() { server.Serve(os.Args[1:]) }
