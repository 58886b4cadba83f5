// Package rig runs afl-fuzz for the benchmark. It finds the installed versions,
// starts an instance, and reads its statistics and what the kernel knows of its
// processes.
//
// It uses the version in PATH, and the one in the directory $AFL_TOOLS_502, which
// testdata/afl/get-5.02c.sh creates.
package rig
