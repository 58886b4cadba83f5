// Package strip removes the //ijon: comments from Go files.
package strip
