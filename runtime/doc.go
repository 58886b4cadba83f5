//go:build go1.27

// Package ijon has the few functions that a harness may call beside its annotations. It is named after IJON (Aschermann
// et al., S&P 2020), which guides a fuzzer with annotations. An annotation is a comment, and needs no import:
//
//	//ijon:cover truncatesTheLog
//
// To write a harness, start with [github.com/ijongo/ijongo/runtime/nodes] for a library, or with
// [github.com/ijongo/ijongo/runtime/cluster] for servers. [Node], [Schedule], [Moved] and the types serve a harness
// with its own events; see [github.com/ijongo/ijongo/runtime/sim].
package ijon
