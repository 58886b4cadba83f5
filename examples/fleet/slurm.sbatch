#!/bin/bash
# One campaign as a Slurm job array. Each task is a shard.
#
#	ijongo bundle -o /shared/bundle -run FuzzCluster ./raft
#	job=$(sbatch --parsable slurm.sbatch /shared/bundle s3://fuzzing/raft -time 8h)
#	ijongo status -job "$job" s3://fuzzing/raft
#
# Arguments after the store are flags of ijongo fuzz. Every node must see the bundle.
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

# All that matters is in the store, so the campaign directory can be local and temporary.
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT

# Slurm sends SIGTERM to the shard too. Wait for its last upload, and leave requeueing to Slurm.
terminated=
trap terminated=yes TERM

code=0
"$bundle/ijongo" fuzz -store "$store" -dir "$dir" -workers "${SLURM_CPUS_PER_TASK:-1}" -keep-going "$@" || code=$?

# Exit code 1 is a failure of the code under test. Anything higher deserves another start.
if [ $code -gt 1 ] && [ -z "$terminated" ] && [ "${SLURM_RESTART_COUNT:-0}" -lt 3 ]; then
	scontrol requeue "${SLURM_ARRAY_JOB_ID}_$SLURM_ARRAY_TASK_ID"
fi
exit $code
