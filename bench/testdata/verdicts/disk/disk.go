// Package disk is where an edit moves a function of the server.
package disk
