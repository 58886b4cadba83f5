package view

import (
	"regexp"
	"strconv"
	"strings"
)

// A refusal is an error by which a server sends a client to another one, as a follower does if only the leader may
// answer. A replica that lacks a key has an error too, so refusals are learnt in two steps.

// PartialErrors takes a view through each machine of a cluster that has had no calls and no faults, so that no replica
// can lack anything. It returns the errors that only some machines give.
func PartialErrors(views []*Node, allows func(call *Node) bool) []string {
	partial, answers := Set{}, answersIn(views)
	for _, calls := range answers {
		for _, call := range calls {
			if call.Has(Failed) && !allows(call) {
				partial[constantPart(errorOf(call))] = true
			}
		}
	}
	for _, calls := range answers {
		for text := range partial {
			if failWith(calls, text) == len(calls) {
				delete(partial, text)
			}
		}
	}
	return partial.Sorted()
}

// Refusals takes such views of a cluster with data. It returns those of the partial errors that one machine gives
// where another one has a value. That leaves out the leader's own errors, such as "no such key".
func Refusals(views []*Node, partial []string) []string {
	refusals := Set{}
	for _, calls := range answersIn(views) {
		for _, call := range calls {
			for _, text := range partial {
				if !call.Has(Failed|Silent) && failWith(calls, text) > 0 {
					refusals[text] = true
				}
			}
		}
	}
	return refusals.Sorted()
}

// answersIn returns the answers to each call of the client.
func answersIn(views []*Node) map[string][]*Node {
	answers := map[string][]*Node{}
	for _, v := range views {
		for _, call := range v.Parts {
			answers[call.Key] = append(answers[call.Key], call)
		}
	}
	return answers
}

// failWith counts the calls whose errors have a text.
func failWith(calls []*Node, text string) (n int) {
	for _, call := range calls {
		n += oneIf(call.Has(Failed) && strings.Contains(errorOf(call), text))
	}
	return n
}

// ContainsOneOf reports whether a text has one of some parts.
func ContainsOneOf(text string, parts []string) bool {
	for _, part := range parts {
		if strings.Contains(text, part) {
			return true
		}
	}
	return false
}

func errorOf(call *Node) string {
	text, _ := strconv.Unquote(call.Parts[0].Text) // a client has quoted it
	return text
}

// constantPart returns the longest part of an error's text without a number, a name such as n0, or the _ that
// stands for a machine.
func constantPart(text string) (longest string) {
	for _, part := range regexp.MustCompile(`\b(_|\w*\d\w*)\b`).Split(text, -1) {
		if part = strings.Trim(part, " \n:,;=\"'()"); len(part) > len(longest) {
			longest = part
		}
	}
	return longest
}
