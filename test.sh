#!/usr/bin/env bash
# Builds, vets and tests every module of the repository. Packages that use
# package sync are tested with the race detector. All others are one goroutine,
# and so are the rewriter, the engine and the command, whose tests start programs
# that the detector would not see.
set -euo pipefail
cd "$(dirname "$0")"

unformatted=$(gofmt -l $(git ls-files '*.go'))
if [ -n "$unformatted" ]; then
	printf 'not gofmt-ed:\n%s\n' "$unformatted"
	exit 1
fi

# The standard library is compiled as the scripts need it, and so only once. Programs that are
# built like that learn from the environment where it is.
GOROOT=$(go env GOROOT)
GOFLAGS="$(go env GOFLAGS) -trimpath"
export GOROOT GOFLAGS

# check looks at packages of the module in this folder, and of the workspace.
check() {
	echo "== $*"
	go build "$@"
	go vet "$@"
	go run honnef.co/go/tools/cmd/staticcheck@v0.8.2 "$@"
}
all='./... ./runtime/... ./bench/...'
check $all
for module in examples/*/go.mod; do
	cd "$(dirname "$module")"
	check ./...
	# Not the fuzz functions: a search leaves what it has found in raft beside it,
	# where plain go test fails with it.
	if grep -q '^func Test' ./*_test.go; then
		go test -vet=off -run '^Test' ./...
	fi
	cd ../..
done

# Tests that begin at the same time would each compile the simulated standard library.
overlay=$(go run ./cmd/ijongo overlay)
CGO_ENABLED=0 go build -overlay="$overlay" net/http testing
go build -trimpath=false -overlay="$overlay" net/http testing

# By itself the detector keeps every process for a second at its end, and tests
# of campaigns start hundreds.
export GORACE=atexit_sleep_ms=10
shared='{{range .Imports}}{{if eq . "sync" "sync/atomic"}}{{$.ImportPath}}{{"\n"}}{{end}}{{end}}'
racy=$(go list -f "$shared" $all | grep -v -e /cmd/ijongo -e '/rewrite$' -e '/runtime/fuzz$' | sort -u)
go test -race -vet=off -timeout 12m $racy
go test -vet=off -timeout 25m $(go list $all | grep -vxF "$racy")
