#!/bin/bash
# One campaign as a Slurm job array. Each task is a shard.
#
#	ijongo bundle -o /shared/bundle -run FuzzCluster ./raft
#	job=$(sbatch --parsable slurm.sbatch /shared/bundle s3://fuzzing/raft -time 8h)
#	ijongo status -job "$job" s3://fuzzing/raft
#
# Arguments after the store are flags of ijongo fuzz. Every node must see the bundle. To run
# task 3 of that job again:
#
#	sbatch --array=3 slurm.sbatch /shared/bundle s3://fuzzing/raft -time 8h -job "$job" -shard 3/16
#
#SBATCH --job-name=ijongo
#SBATCH --array=1-16
#SBATCH --cpus-per-task=8
#SBATCH --time=8:30:00
#SBATCH --requeue
#SBATCH --open-mode=append
set -eu
bundle=${1:?usage: sbatch slurm.sbatch BUNDLE STORE [flags]} store=${2:?name a store, such as s3://BUCKET/PREFIX}
shift 2

# The campaign directory is local and temporary. Failures are copied to where the job was submitted,
# since a store that is full or down does not have them.
dir=$(mktemp -d)
kept=${SLURM_SUBMIT_DIR:-.}/failures-${SLURM_ARRAY_JOB_ID:-job}_${SLURM_ARRAY_TASK_ID:-1}
clean_up() {
	if [ -z "$(ls "$dir/failures" 2>/dev/null)" ]; then
		rm -rf "$dir"
	elif mkdir -p "$kept" && cp -R "$dir/campaign.json" "$dir/failures" "$kept"; then
		echo "the failures are kept in $kept" >&2
		rm -rf "$dir"
	else
		echo "the failures are kept in $dir on $HOSTNAME" >&2
	fi
}
trap clean_up EXIT

# Slurm may signal only this script. Pass that on, and leave requeueing to Slurm.
shard='' terminated='' trapped=''
forward() {
	terminated=yes trapped=yes
	[ -z "$shard" ] || kill -TERM "$shard" 2>/dev/null || true
}
trap forward TERM INT HUP USR1 USR2

"$bundle/ijongo" fuzz -store "$store" -dir "$dir" -workers "${SLURM_CPUS_PER_TASK:-1}" -keep-going "$@" &
shard=$!
[ -z "$terminated" ] || forward

# A signal ends wait before the shard's last upload, so wait again.
trapped=yes
while [ -n "$trapped" ]; do
	trapped='' code=0
	wait "$shard" || code=$?
done
shard=''

# Exit code 1 is a failure of the code under test. Anything higher deserves another start.
if [ $code -gt 1 ] && [ -z "$terminated" ] && [ "${SLURM_RESTART_COUNT:-0}" -lt 3 ]; then
	scontrol requeue "${SLURM_ARRAY_JOB_ID}_$SLURM_ARRAY_TASK_ID"
fi
exit $code
