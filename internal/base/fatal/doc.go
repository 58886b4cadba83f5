// Package fatal reports a panic of the command as a bug of ijongo. A bare traceback would look
// like one of the code under test, whose panics the command prints too.
package fatal
