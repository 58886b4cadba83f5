// Package golist loads the graph of packages once for all who need it.
//
// Loading the graph takes as long as compiling a small package, and a command needs it to choose cgo, to
// decide whether a binary is up to date, to select packages and to check their types. So [Load] keeps its
// result in the user's cache. It uses that again only if the settings of the go command, the files of
// the modules and the files in the directories of the packages are all as they were.
//
// The standard library and the module cache never change, so their files are not read.
package golist
