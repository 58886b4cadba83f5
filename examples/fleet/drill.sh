#!/bin/bash
# Runs slurm.sbatch under a real Slurm with a real S3 server, and disturbs it. Four shards search
# examples/register; one is killed with SIGKILL, and then the store is down for 20 s.
#
#	sudo examples/fleet/drill.sh [SECONDS]     # for which each shard searches; 120 by default
#
# It needs root, and in PATH: ijongo, go, jq, curl, ip, unshare, SeaweedFS's weed, and Slurm (Debian:
# slurmctld slurmd slurm-client munge). All servers run in PID and network namespaces of their own,
# which have only a loopback interface and end with the script. The logs are kept if a check fails.
set -euo pipefail
here=$(dirname "$(realpath "$0")")

say() { echo "drill: $*"; }
fail() {
	say "FAIL: $* (see $work)" >&2
	exit 1
}

# await SECONDS WHAT COMMAND... repeats the command until it succeeds.
await() {
	local end=$((SECONDS + $1))
	until "${@:3}" >/dev/null 2>&1; do
		[ $SECONDS -lt $end ] || fail "no $2 after $1 s"
		sleep 1
	done
}

start_slurm() {
	local host
	host=$(hostname -s)
	mkdir state spool-n1 spool-n2
	export SLURM_CONF=$work/slurm.conf
	cat >"$SLURM_CONF" <<-EOF
		ClusterName=drill
		SlurmctldHost=$host(127.0.0.1)
		AuthType=auth/munge
		# A requeued job waits until its credential has expired.
		AuthInfo=socket=$work/munge.sock,cred_expire=10
		SlurmUser=root
		StateSaveLocation=$work/state
		SlurmdSpoolDir=$work/spool-%n
		SlurmctldPidFile=$work/slurmctld.pid
		SlurmdPidFile=$work/%n.pid
		CommunicationParameters=NoInAddrAny,NoCtldInAddrAny
		ProctrackType=proctrack/linuxproc
		TaskPlugin=task/none
		MpiDefault=none
		SelectType=select/cons_tres
		SelectTypeParameters=CR_CPU
		SchedulerParameters=sched_interval=5
		SlurmdParameters=config_overrides
		NodeName=n1 NodeHostname=$host NodeAddr=127.0.0.1 Port=17001 CPUs=2
		NodeName=n2 NodeHostname=$host NodeAddr=127.0.0.1 Port=17002 CPUs=2
		PartitionName=all Nodes=ALL Default=YES State=UP
	EOF
	(umask 077 && head -c 128 /dev/urandom >munge.key)
	munged -F -f --key-file "$work/munge.key" --socket "$work/munge.sock" --pid-file "$work/munge.pid" \
		--seed-file "$work/munge.seed" >munge.log 2>&1 &
	await 30 munge test -S munge.sock
	slurmctld -D >slurmctld.log 2>&1 &
	slurmd -D -N n1 >n1.log 2>&1 &
	slurmd -D -N n2 >n2.log 2>&1 &
	await 60 "idle nodes" sh -c 'sinfo -h | grep -q "2 *idle"'
}

s3() { curl -fsS -m 10 --noproxy '*' --aws-sigv4 "aws:amz:$AWS_REGION:s3" -u "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" "$@"; }

start_store() {
	mkdir -p objects
	weed server -s3 -dir=objects -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -master.peers=none \
		-s3.port.iceberg=0 -s3.localSocket="$work/s3.sock" -filer.localSocket="$work/filer.sock" \
		-master.volumeSizeLimitMB=64 -volume.max=32 -volume.preStopSeconds=0 >>weed.log 2>&1 &
	server=$!
	await 120 "S3 server" s3 "$AWS_ENDPOINT_URL/"
}

# events TYPE prints the data of the shards' events of that type.
events() { jq -Rc --arg type "$1" 'fromjson? | select(.Type == $type) | .Data' shard-*.json; }
all_have_stored() { [ "$(events stored | jq -s 'map(.Shard) | unique | length')" = 4 ]; }
no_jobs() {
	local left
	left=$(squeue -h) && [ -z "$left" ]
}

# kill_shard sends SIGKILL to the command of a shard.
kill_shard() {
	local id pid
	id=$(squeue -h -j "${job}_$1" -o %A)
	for pid in $(SLURMD_NODENAME=$(squeue -h -j "${job}_$1" -o %N) scontrol listpids "$id" | awk 'NR > 1 {print $1}'); do
		if [ "$(readlink "/proc/$pid/exe")" = "$work/bundle/ijongo" ]; then
			kill -KILL "$pid"
			return
		fi
	done
	fail "shard $1 is not running"
}

# expect WHAT FILTER checks the result of the campaign.
expect() { jq -e "$2" status.json >/dev/null || fail "$1"; }

check() {
	local code=0
	bundle/ijongo status -json -job "$job" "$store" >status.json || code=$?
	[ $code = 1 ] || fail "ijongo status exits with $code, not with 1"
	expect "not all shards have ended" '[.Shards[].State] == ["ended", "ended", "ended", "ended"]'
	expect "shard 2 has not been restarted, or not only that" '[.Shards[].Starts] == [1, 2, 1, 1]'
	expect "the bug has not been found" 'any(.Failures[]; .Key == "reads never go back")'
	[ -n "$(events store-down)" ] || fail "no shard has noticed the outage"

	bundle/ijongo merge -o merged "$store" >merge.log
	events stored | jq -r '.Entries[]?' | sort -u >reported
	find merged -path '*/queue/id:*' | sed 's/.*sig:\([0-9a-f]*\).*/\1/' | sort -u >present
	[ -s reported ] || fail "no entries were reported as stored"
	[ -z "$(comm -23 reported present)" ] || fail "$(comm -23 reported present | wc -l) stored entries are missing"

	code=0
	bundle/ijongo replay -q "$store#$(jq -r '.Failures[0].Name' status.json)" >replay.log 2>&1 || code=$?
	[ $code = 1 ] || fail "the failure does not replay"
	bundle/ijongo status -job "$job" "$store" || true
	say "all $(wc -l <reported) entries reported as stored are there, and the failure replays"
	expect "no shard has used a scenario of another; a busy machine needs more SECONDS" '.Adopted > 0'
	say "PASS: $(jq -r '"\(.Runs) runs, \(.Adopted) scenarios adopted from other shards"' status.json)"
}

drill() {
	cd "$work"
	ip link set lo up
	ip addr add 127.0.0.2/8 dev lo # Slurm resolves with AI_ADDRCONFIG, for which 127.0.0.1 does not count
	export AWS_ACCESS_KEY_ID=drill AWS_SECRET_ACCESS_KEY=drill-secret AWS_REGION=us-east-1
	export AWS_EC2_METADATA_DISABLED=true AWS_ENDPOINT_URL=http://127.0.0.1:8333
	store="s3://drill/register?endpoint=$AWS_ENDPOINT_URL&use_path_style=true"
	start_store
	await 60 bucket s3 -X PUT "$AWS_ENDPOINT_URL/drill"
	start_slurm

	job=$(sbatch --parsable --array=1-4 --cpus-per-task=1 --output=shard-%a.json --error=shard-%a.log \
		"$here/slurm.sbatch" "$work/bundle" "$store" -time "${seconds}s" -json)
	await "$seconds" "entries from all shards" all_have_stored
	say "killing shard 2"
	kill_shard 2
	say "stopping the store for 20 s"
	kill -KILL "$server"
	wait "$server" 2>/dev/null || true
	sleep 20
	start_store
	say "the store is up again"
	await $((2 * seconds + 600)) "end of the job" no_jobs
	check
}

if [ "${1:-}" = --isolated ] && [ $$ = 1 ]; then
	work=$2 seconds=$3
	drill
	exit
fi

seconds=${1:-120}
case $seconds in *[!0-9]*) echo "usage: $0 [SECONDS]" >&2 && exit 2 ;; esac
for program in ijongo go jq curl ip unshare weed munged slurmctld slurmd sbatch; do
	command -v $program >/dev/null || { echo "$0: $program is not in PATH" >&2 && exit 2; }
done
work=$(realpath "$(mktemp -d)")
(cd "$here/../register" && ijongo bundle -o "$work/bundle" -run FuzzRegister . >/dev/null)
# A new environment keeps real credentials, profiles and proxies out.
env -i PATH="$PATH" HOME="$work" unshare --net --pid --fork --mount-proc --kill-child "$here/drill.sh" --isolated "$work" "$seconds"
rm -rf "$work"
