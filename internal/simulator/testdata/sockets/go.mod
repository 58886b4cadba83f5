module example.com/sockets

go 1.27.0

require (
	golang.org/x/net v0.62.0
	golang.org/x/sys v0.50.0
)
