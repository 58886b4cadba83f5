// Package gocode answers small questions about the syntax and the types of Go code.
package gocode
