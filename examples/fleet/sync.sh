#!/bin/sh
# Copies the finds of other machines into the sync directory of this one, which is the
# campaign directory of ijongo fuzz, and the -o of afl-fuzz:
#
#	sync.sh DIR NAME=FROM...
#
# NAME is the name of a machine (-name of its campaigns). FROM is its sync directory, as
# rsync takes it: host:/path, or a mounted path. Run the script on each machine from
# time to time; docs/afl.md says more.
#
# It copies the queues of the machine's workers (NAME-w0, ...) and of its main instance
# of AFL++ (NAME-afl0 or NAME-main), crashes and hangs, failures that are new here, and
# what the machine has covered.
#
# If a machine does not answer, the others are copied all the same, and the exit code is
# 1.
set -u

[ $# -ge 2 ] || { echo "usage: $0 DIR NAME=FROM..." >&2; exit 2; }
command -v rsync >/dev/null || { echo "$0: rsync is not in PATH" >&2; exit 2; }
dir=$1
shift
copy() { rsync --recursive --times --omit-dir-times --compress --prune-empty-dirs "$@"; }
mkdir -p "$dir" || exit 2

code=0
for machine; do
	name=${machine%%=*} from=${machine#*=}
	case $name in
	"$machine" | *[!A-Za-z0-9_-]*)
		echo "$0: $machine: write NAME=FROM (a name has letters, digits, - and _)" >&2
		exit 2
		;;
	esac
	set -- # what is copied; nothing else is touched
	for queue in "$name-w[0-9]*" "$name-afl0" "$name-main"; do
		for folder in queue crashes hangs; do
			set -- "$@" --include="/$queue/" --include="/$queue/$folder/" --include="/$queue/$folder/id:*"
		done
	done
	for part in coverage coverage.json stats.jsonl; do
		set -- "$@" --include="/$name/" --include="/$name/$part" --include="/$name/$part/**"
	done
	# Files are copied in the order of their ids, so a queue never has a gap. --delete,
	# because a file may be replaced by one that says not to run it. Folders keep the times
	# of their changes here.
	copy --delete --exclude='.*' "$@" --exclude='*' "${from%/}/" "$dir/" &&
		copy --ignore-existing --include='/failures/***' --exclude='*' "${from%/}/" "$dir/" || code=1
done
exit $code
