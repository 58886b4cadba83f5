// Package typecheck loads Go packages with their syntax and types. It checks from source only those that are asked for,
// and reads the others from export data, which it keeps in a cache. What is wrong with a package comes as annot.Errors.
package typecheck
