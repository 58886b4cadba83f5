//go:build linux

package kernel

// archFiles are the files of /proc that are simulated only on this architecture.
var archFiles []pseudoFile
