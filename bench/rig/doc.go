// Package rig reads what the kernel knows of the processes of a benchmark.
//
// Its tests also run targets under afl-fuzz. They use the version in PATH, and the one in the
// directory $AFL_TOOLS_502, which testdata/afl/get-5.02c.sh creates.
package rig
