// Package project has no code. The packages below it read the packages of the user, before anything is built:
//
//	buildid    names a build by the contents of its files
//	deps       which dependencies are part of the system under test
//	messages   whether a failure can have some message
//	patterns   the package arguments of commands
//	suggest    proposes annotations
//	untrusted  checks build settings that come from a file
package project
