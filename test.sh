#!/usr/bin/env bash
# Checks the format of all code, vets it, and tests every package and command. It prints what each stage costs.
# With arguments it runs other stages: ./test.sh lint slow
# .ci/run adds ./test.sh rest. The stages extra, found and releases build real servers.
set -euo pipefail
cd "$(dirname "$0")"

stages=(format vet simulator tests)
rest=(pin lint platforms examples std race browser slow)
named=(extended times extra found releases long cross docker)
# By default the other examples are only formatted.
small=(adapters dbft dependencies etcd-raft first hashicorp-raft hotstuff memberlist-nodes register small-raft)
all=(./... ./runtime/... ./bench/...)
tags=browser,docker,long # of the tests that only a stage of their own runs
staticcheck=honnef.co/go/tools/cmd/staticcheck@v0.8.2

# A test that is built with -trimpath learns from the environment where the standard library is.
GOROOT=$(go env GOROOT)
GOFLAGS=$(go env GOFLAGS)
export GOROOT GOFLAGS

# Much of the time goes to compilers, linkers and analyzers, which are faster with a larger heap.
# Under the flag in no_gc they collect garbage only at a limit, which few packages reach.
export GOGC=${GOGC:-400}
no_gc='-toolexec=env GOGC=off GOMEMLIMIT=768MiB'

# By default the race detector keeps every process for a second at its end, and
# tests of campaigns start hundreds.
export GORACE=atexit_sleep_ms=10

stage_format() {
	unformatted=$(git ls-files -z '*.go' | xargs -0 gofmt -l)
	if [ -n "$unformatted" ]; then
		printf 'not gofmt-ed:\n%s\n' "$unformatted"
		exit 1
	fi
}

# go install builds the command with the runtime that go.mod requires. Only what is pushed has to pass this.
stage_pin() { go run ./internal/dev/pin -check; }

stage_vet() { go vet "$no_gc" -tags $tags "${all[@]}"; }

stage_lint() { go run "$staticcheck" -tags $tags "${all[@]}"; }

# The command is built for Windows only to name a container.
stage_windows() {
	CGO_ENABLED=0 GOOS=windows go build -o /dev/null ./cmd/ijongo
}

# This compiles what TestPlatforms_Slow type-checks.
stage_cross() {
	stage_windows
	for os in darwin linux; do
		CGO_ENABLED=0 GOOS=$os GOARCH=arm64 go build "${all[@]}"
	done
}

# What runs inside the user's program builds for linux/arm64, with internal/simulator/_std.
stage_platforms() {
	overlay=$(go run -exec 'env GOOS=linux GOARCH=arm64' ./cmd/ijongo overlay)
	CGO_ENABLED=0 GOOS=linux GOARCH=arm64 go build -overlay="$overlay" ./runtime/... crypto/rand net/http os/signal
}

check_module() (
	cd "$1"
	echo "$1"
	[ "$1" != examples/mysql ] || GOFLAGS+=" -tags=gms_pure_go"
	go vet ./...
	go run "$staticcheck" ./...
	# Not the fuzz functions: a search leaves what it has found in raft beside it,
	# where plain go test fails with it.
	if grep -qs '^func Test' ./*_test.go; then
		go test -vet=off -count=1 -run '^Test' ./... # some limit the size of files, also of the cache's log
	fi
)

# EXTRA is a regular expression that selects among the examples: EXTRA='nsq|serf' ./test.sh extra
stage_extra() {
	names=$(ls examples/*/go.mod | cut -d/ -f2 | grep -vxF "${small[@]/#/-e}" | grep -E -e "${EXTRA:-}") || {
		echo "test.sh: EXTRA=$EXTRA matches no example of this stage" >&2
		exit 2
	}
	for name in $names; do
		check_module "examples/$name"
		if [ "$name" = etcd ]; then # its harness has to compile with both releases
			go -C examples/etcd/v3.5 vet ./...
		elif [ "$name" = mysql ]; then # the correct service passes, and a missing tag is named
			grep -q 'add -tags gms_pure_go' <(go -C examples/mysql test -vet=off . 2>&1)
			dir=$(mktemp -d)
			trap 'rm -r "$dir"' EXIT
			go run ./cmd/ijongo fuzz -tags gms_pure_go -dir "$dir" -workers 1 -seed 1 -execs 60 ./examples/mysql
		fi
	done
}

stage_examples() {
	for name in "${small[@]}"; do
		check_module "examples/$name"
	done
	check_module bench/raftsim
	# Kubernetes' types are large, so they are neither optimized nor analyzed.
	go -C examples/fleet/check test -vet=off -gcflags='k8s.io/...=-N -l'
}

# Tests that begin at the same time would each compile the simulated standard library. This compiles it first.
# The first argument is CGO_ENABLED for that build alone, and the others are flags and packages.
simulated() {
	overlay=$(go run ./cmd/ijongo overlay)
	CGO_ENABLED=$1 go build "$no_gc" -overlay="$overlay" "${@:2}" testing testing/internal/testdeps
}

stage_simulator() { simulated 0 -trimpath net; }

# Only in the simulated standard library can internal/simulator/_std be checked.
stage_std() {
	bin=$(mktemp -d)
	trap 'rm -r "$bin"' EXIT
	GOBIN=$bin go install "$staticcheck"
	go run ./internal/dev/lintstd "$bin/staticcheck"
}

# racy lists the directories of the packages that are tested with the race detector: those that
# use package sync. All others are one goroutine, and so are the rewriter, the engine and
# the command, whose tests start programs that the detector would not see.
racy() {
	go list -f '{{range .Imports}}{{if eq . "sync" "sync/atomic"}}{{$.Dir}}{{"\n"}}{{end}}{{end}}' "${all[@]}" |
		grep -v -e '/cmd/ijongo$' -e '/cmd/ijongo/' -e '/rewrite$' -e '/runtime/tool/worker$'
}

# declaring lists the directories of the packages whose test files declare a function with a name
# that begins as a regular expression says. No other package needs to be linked.
declaring() {
	local files='{{range .TestGoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}{{range .XTestGoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}'
	go list -f "$files" "${all[@]}" | tr '\n' '\0' | xargs -0 grep -lE "^func $1" | sed 's,/[^/]*$,,' | uniq
}

# Many tests wait for the disk or for a child process. To keep the cores busy, one more runs than there are cores.
busy=$(($(getconf _NPROCESSORS_ONLN) + 1))

# run_tests runs go test with some flags on the directories that are the lines of its first argument.
# The slow tests take most of an hour on a machine with two cores.
run_tests() {
	local dirs
	mapfile -t dirs <<<"$1"
	go test "$no_gc" -vet=off -timeout 3h -p $busy -parallel $busy "${@:2}" "${dirs[@]}"
}

# The tests of internal/structure and cmd/ijongo check that this covers every package and every command.
stage_tests() { run_tests "$(declaring '(Test|Example)')" -skip '_Slow$' "$@"; }

stage_race() { run_tests "$(declaring '(Test|Example)' | grep -xFf <(racy))" -race -skip '_Slow$'; }

stage_browser() { go test -tags browser -vet=off -run Browser ./cmd/internal/report/{coverpage,page}; }

# These tests of the benchmarks check properties of the search on many runs, and take hours.
stage_long() { go test -tags long -vet=off -timeout 0 -v -run TestLong ./bench; }

# This runs the line that ijongo prints on macOS. It needs a Docker engine, and debootstrap unless IMAGE names a
# golang image: IMAGE=golang:1.27 ./test.sh docker. With WHOLE=true it follows the tutorial to its end.
stage_docker() {
	own=ijongo-test-$$-$RANDOM
	trap remove_docker EXIT
	docker volume create "$own" >/dev/null
	if [ -z "${IMAGE:-}" ]; then
		sudo=
		[ "$(id -u)" = 0 ] || sudo=sudo
		cache=${XDG_CACHE_HOME:-$HOME/.cache}/ijongo-tests
		mkdir -p "$cache"
		$sudo env GOROOT="$GOROOT" testdata/docker/image.sh "$own" "$cache/bookworm.tar"
	fi
	TEST_IMAGE=${IMAGE:-$own} TEST_VOLUME=$own \
		go test -tags docker -vet=off -count=1 -timeout 60m -parallel $busy -run '^TestDocker$' ./cmd/ijongo -whole="${WHOLE:-false}"
}

# remove_docker removes what stage_docker has made, including the containers of an interrupted test.
remove_docker() {
	docker ps -aq --filter "label=$own" | xargs -r docker rm -f >/dev/null
	docker volume rm "$own" >/dev/null
	[ -z "$(docker images -q "$own")" ] || docker rmi "$own" >/dev/null
}

# run_slow runs go test with some flags on the packages that declare a slow test.
run_slow() {
	export IJONGO_SLOW=1
	simulated 0 net/http # as ijongo fuzz builds it
	simulated "$(go env CGO_ENABLED)" -trimpath=false net/http # as ijongo test builds it
	dirs=$(declaring '\w+_Slow\(')
	# Both commands run at once. They form a pipeline because a job in the background, and every process
	# that its tests start, would ignore SIGINT.
	run_tests "$(grep -xFf <(racy) <<<"$dirs")" -race "$@" >&2 |
		run_tests "$(grep -vxFf <(racy) <<<"$dirs")" "$@"
}

# extended lists the slow tests that the stage slow leaves to the stage extended.
extended() { grep '^Test' testdata/extended.txt; }

# usual lists the other slow tests. Each script counts as a test.
usual() {
	{
		git grep -hE '^func Test\w+_Slow\(' -- '*_test.go' | sed -E 's/^func (\w+).*/\1/' | grep -vx TestScript_Slow
		basename -s .txtar testdata/script/*.txtar | sed 's,^,TestScript_Slow/,'
	} | sort -u | grep -vxFf <(extended)
}

# PART divides the stages slow and extended among machines: PART=2/4 ./test.sh slow
PART=${PART:-1/1}
if ! [[ $PART =~ ^([1-9][0-9]*)/([1-9][0-9]*)$ ]] || [ "${BASH_REMATCH[1]}" -gt "${BASH_REMATCH[2]}" ]; then
	echo "test.sh: PART=$PART is no part (write 2/4 for the second of four)" >&2
	exit 2
fi

# part prints the lines of its input that belong to PART if its argument is 1, and the others if that is 0.
part() { awk -v part="${PART%/*}" -v parts="${PART#*/}" -v inside="$1" '((NR - 1) % parts + 1 == part) == inside'; }

# pattern turns a list of tests into a value of -run or -skip.
pattern() { sed 's,[^/]\+,^&$,g' | paste -sd '|'; }

# This names what it leaves out, so that a test which no list has runs in every part instead of in none.
stage_slow() { run_slow -run '_Slow$' -skip "$({ extended && usual | part 0; } | pattern)"; }

stage_extended() { run_slow -run "$(extended | part 1 | pattern)"; }

# This runs the stage tests again, and prints its slowest tests and scripts.
stage_times() {
	stage_tests -count=1 -v 2>&1 |
		sed -nE 's/^ {0,4}--- (PASS|FAIL): ([^ ]+) \(([0-9.]+)s\)$/\3 s  \1  \2/p' | sort -n | tail -n 40
}

# replay_all replays scenarios. Each line of its input has the right verdict, which is fails or passes, the path
# of a scenario, and optionally a release for -with.
replay_all() {
	bin=$(mktemp -d)
	trap 'rm -r "$bin"' EXIT
	go build -o "$bin" ./cmd/ijongo
	# Another failure than the expected one exits with 1 too, but has another last line.
	declare -A ending=(
		[fails]='^1 fails (with seed [0-9]+(, after [0-9]+ that did not)?|in the very run that was recorded)$'
		[passes]='^0 '
	)
	wrong=0
	while read -r right scenario release; do
		start=$SECONDS code=0
		"$bin/ijongo" replay -q ${release:+-with "$release"} "$scenario" </dev/null >"$bin/stdout" 2>"$bin/stderr" || code=$?
		verdict=$(tail -n 1 "$bin/stdout")
		if [[ "$code $verdict" =~ ${ending[$right]} ]] && grep -q '^expect ' "$scenario"; then
			printf 'ok   %-64s %4d s  %s\n' "$scenario ${release#*@}" $((SECONDS - start)) "$verdict"
		else
			printf 'FAIL %-64s %4d s  exit code %d\n' "$scenario ${release#*@}" $((SECONDS - start)) $code
			grep -q '^expect ' "$scenario" || echo '    it has no line "expect"'
			sed 's/^/    /' "$bin/stderr" "$bin/stdout"
			wrong=$((wrong + 1))
		fi
	done
	if [ $wrong -gt 0 ]; then
		echo "test.sh: scenarios with a wrong verdict: $wrong" >&2
		exit 1
	fi
}

# Each scenario of a real bug must fail as its line "expect" says. FOUND is a regular
# expression that selects among their paths: FOUND='serf|lease' ./test.sh found
stage_found() {
	scenarios=$(printf '%s\n' examples/*/found/*.scenario examples/*/*/found/*.scenario | grep -E -e "${FOUND:-}") || {
		echo "test.sh: FOUND=$FOUND matches no file of examples/*/found" >&2
		exit 2
	}
	sed 's/^/fails /' <<<"$scenarios" | replay_all
}

# On another release of its system, a scenario must fail if that release has the bug, and pass if it has the fix.
stage_releases() {
	awk -F '\t' '!/^#/ { print $3, "examples/" $1 ".scenario", $2 }' examples/releases.tsv | replay_all
}

# The default stages build as go install and plain go test do, and so reuse what those have compiled. The other
# stages build the same code in many temporary directories, which share compiled packages only with -trimpath.
run_stage() (
	if [[ " ${stages[*]} times " != *" $1 "* && $GOFLAGS != *-trimpath* ]]; then
		GOFLAGS+=" -trimpath"
	fi
	"stage_$1"
)

[ "$*" != rest ] || set -- "${rest[@]}"
for stage; do
	if ! declare -F "stage_$stage" >/dev/null; then
		echo "test.sh: no stage $stage (there are: ${stages[*]} ${rest[*]} ${named[*]})" >&2
		exit 2
	fi
done
[ $# -gt 0 ] || set -- "${stages[@]}"
for stage; do
	echo "== $stage"
	TIMEFORMAT="== $stage took %0R s (CPU: %0U s user, %0S s system)" # without what runs in containers
	time run_stage "$stage"
done
echo "== all stages have passed, in $SECONDS s"
