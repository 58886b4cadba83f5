// Package posix has the system calls of the command that Windows lacks. There they fail: the
// command is built for Windows only to name the container that does its work.
package posix
