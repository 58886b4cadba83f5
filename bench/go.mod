// The path lies below cmd so that the benchmarks may import the packages of cmd/internal.
module github.com/ijongo/ijongo/cmd/bench

go 1.27.0

require (
	github.com/ijongo/ijongo v0.0.0
	github.com/ijongo/ijongo/runtime v0.0.0
	golang.org/x/sync v0.25.0
)

require (
	github.com/bluekeyes/go-gitdiff v0.9.0 // indirect
	github.com/charmbracelet/x/ansi v0.12.4 // indirect
	github.com/clipperhouse/displaywidth v0.12.0 // indirect
	github.com/clipperhouse/uax29/v2 v2.7.1 // indirect
	github.com/clipperhouse/uax29/v3 v3.0.0 // indirect
	github.com/dave/dst v0.28.0 // indirect
	github.com/google/renameio/v2 v2.0.2 // indirect
	github.com/lucasb-eyer/go-colorful v1.5.0 // indirect
	github.com/mattn/go-runewidth v0.0.35 // indirect
	github.com/rogpeppe/go-internal v1.16.0 // indirect
	golang.org/x/mod v0.44.0 // indirect
	golang.org/x/sys v0.51.0 // indirect
	golang.org/x/text v0.45.0 // indirect
	golang.org/x/tools v0.54.0 // indirect
)

replace (
	github.com/ijongo/ijongo => ..
	github.com/ijongo/ijongo/runtime => ../runtime
)
