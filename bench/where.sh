#!/bin/sh
# Says where the processes of simulated clusters spend their time, in percent. It needs perf. Run it
# for some seconds beside a search:
#
#	bench/where.sh 20
set -e
data=$(mktemp)
trap 'rm -f "$data" "$data.old"' EXIT
perf record -q -a -F 500 -o "$data" sleep "${1:-20}"
perf script -i "$data" -F comm,ip,sym,dso | awk '
	$1 != "exe" && $1 != "target.test" { next }
	{ part = "servers, clients and their libraries" }
	$3 ~ /^(runtime|internal\/runtime)[.\/]/ { part = "runtime of Go" }
	$3 ~ /^(runtime\.sim|runtime\.\(\*sim|internal\/syscall|github.com\/ijongo\/ijongo\/runtime)/ { part = "simulation and search" }
	$NF ~ /kernel/ { part = "Linux" }
	{ samples[part]++; all++ }
	END { for (part in samples) printf "%3.0f %s\n", 100 * samples[part] / all, part }' | sort -rn
