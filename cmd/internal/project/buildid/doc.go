// Package buildid finds the files that a build is made of, and names the build by their contents.
package buildid
