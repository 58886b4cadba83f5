//go:build go1.27

package calls

import (
	"slices"
	"strings"
	"unicode"
)

// A vocabulary is words that mean the same to this package, in lower case.
type vocabulary []string

// What the names of methods say.
var (
	creating  = vocabulary{"create", "add", "new", "make", "register", "declare", "grant", "open"}
	writing   = vocabulary{"put", "publish", "write", "append", "insert", "send", "produce", "commit", "update"}
	changing  = vocabulary{"delete", "remove", "purge", "clear", "reset", "set"}
	reading   = vocabulary{"get", "list", "read", "range", "info", "status", "stats", "names", "lookup", "exists", "describe"}
	probing   = vocabulary{"ping", "noop", "health", "check", "info", "status", "version", "stats", "list", "get", "read", "range"} // best first
	awaiting  = vocabulary{"wait", "await", "result"}
	ending    = vocabulary{"close", "drain", "stop", "disconnect", "shutdown", "quit", "cancel", "unsubscribe", "closesend"}
	local     = vocabulary{"err", "error", "marshal", "unmarshal", "validate", "encode", "decode", "scan", "xxx"}
	members   = vocabulary{"member", "peer", "voter", "nonvoter", "learner", "node", "server", "broker"}
	reshaping = vocabulary{"add", "update", "promote", "demote"}
	removing  = vocabulary{"remove", "delete", "stop"}
	departing = vocabulary{"leave", "decommission", "reconfigure", "shutdown"}
)

// What the names of parameters and fields say.
var (
	naming    = vocabulary{"name", "key", "id", "bucket", "topic", "subject", "path", "table", "queue"}
	carrying  = vocabulary{"value", "val", "data", "payload", "body", "content"}
	copies    = vocabulary{"replicas", "replication"}
	locating  = vocabulary{"host", "machine", "node", "server", "peer", "endpoint", "addr", "address"}
	comparing = vocabulary{"op", "operator", "result"}
	sizing    = vocabulary{"bytes", "size"}
	timing    = vocabulary{"timeout", "expiry", "heartbeat", "interval", "delay", "wait", "ttl", "older"}
	selecting = vocabulary{"type", "kind", "mode", "action", "policy", "level", "order", "target", "state"}
	opaque    = vocabulary{"id", "uuid", "token", "cursor"}
	counting  = vocabulary{"revision", "sequence", "index", "offset", "version", "term", "epoch", "generation"}
)

var abbreviations = map[string]string{"rev": "revision", "seq": "sequence", "idx": "index"}

// index returns the position of a word or of its singular, or -1.
func (v vocabulary) index(word string) int {
	singular := strings.TrimSuffix(word, "s")
	return slices.IndexFunc(v, func(w string) bool { return w == word || w == singular })
}

func (v vocabulary) has(word string) bool { return v.index(word) >= 0 }

// find returns the last of some words that v has, as v spells it, or "".
func (v vocabulary) find(words []string) string {
	for _, word := range slices.Backward(words) {
		if k := v.index(word); k >= 0 {
			return v[k]
		}
	}
	return ""
}

func (v vocabulary) in(words []string) bool { return v.find(words) != "" }

// wordsOf splits a name such as "maxPeerURLs" into "max", "peer" and "urls".
func wordsOf(name string) (words []string) {
	lower := func(i int) bool { return i < len(name) && 'a' <= name[i] && name[i] <= 'z' }
	upper := func(i int) bool { return i < len(name) && 'A' <= name[i] && name[i] <= 'Z' }
	start := 0
	for i := 0; i <= len(name); i++ {
		separator := i == len(name) || name[i] == '_' || name[i] == '.'
		begins := i > 0 && upper(i) && (!upper(i-1) || lower(i+1) && (name[i+1] != 's' || lower(i+2)))
		if !separator && !begins {
			continue
		}
		if word := strings.ToLower(name[start:i]); abbreviations[word] != "" {
			words = append(words, abbreviations[word])
		} else if word != "" {
			words = append(words, word)
		}
		if start = i; separator {
			start++
		}
	}
	return words
}

func lastOf(words []string) string {
	if len(words) == 0 {
		return ""
	}
	return words[len(words)-1]
}

// title joins words as an exported name does.
func title(words ...string) (name string) {
	for _, w := range words {
		r := []rune(w)
		name += string(unicode.ToUpper(r[0])) + string(r[1:])
	}
	return name
}

// unexported returns the name of a variable for a type: "keyValue" for "KeyValue", "kv" for "KV".
func unexported(name string) string {
	if name == strings.ToUpper(name) {
		return strings.ToLower(name)
	}
	r := []rune(name)
	return string(unicode.ToLower(r[0])) + string(r[1:])
}

// union appends to a list what it lacks of some more.
func union(list []string, more ...string) []string {
	for _, s := range more {
		if !slices.Contains(list, s) {
			list = append(slices.Clip(list), s)
		}
	}
	return list
}
