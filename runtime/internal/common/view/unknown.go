package view

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// Unknown returns a message for each line of a file of masks that certainly names nothing of some clients.
// Each begins with line:col. That is no error, since a harness may have another client with other settings.
func Unknown(text []byte, clients []Client) (messages []string) {
	var fields, methods, paths []string
	calls := []string{PlainName(Connect)}
	for _, c := range clients {
		all, withData := c.Methods()
		calls, methods = append(calls, all...), append(methods, withData...)
		for _, s := range c.Spots() {
			fields, paths = append(fields, PlainName(s.Field)), append(paths, s.Path)
		}
	}
	isPath, isCall := SetOf(paths), SetOf(calls)
	isField, isMethod, isOwner := SetOf(fields), SetOf(methods), Set{}
	for _, field := range fields {
		isOwner[ownerOf(field)] = true
	}
	const advice = "correct or delete the line, unless other settings need it"
	for _, l := range linesOf(text) {
		last := l.words[len(l.words)-1]
		switch name, method := PlainName(last), PlainName(methodOf(last)); {
		case l.words[0] == "read" && !isMethod[name]:
			messages = append(messages, fmt.Sprintf("%s: the client has no method %s that returns data (%s%s)", l.place, name, spell.Hint(name, methods), advice))
		case l.words[0] == "mask" && method != "" && !isCall[method] && !isField[method] && isOwner[ownerOf(method)]:
			messages = append(messages, fmt.Sprintf("%s: the client has no method %s (%s%s)", l.place, method, spell.Hint(method, calls), advice))
		case l.words[0] == "mask" && !isPath[withoutKeys(last)] && hasParts(withoutKeys(ownerOf(last)), paths) && !strings.HasSuffix(last, "().error"):
			messages = append(messages, fmt.Sprintf("%s: no answer of the client has the path %s (%s%s)", l.place, last, spell.Hint(last, paths), advice))
		case strings.Contains(last, "("): // a call has parts of its own
		case l.words[0] == "mask" && !isField[name] && isOwner[ownerOf(name)]: // an interface may hold a type that is not known here
			messages = append(messages, fmt.Sprintf("%s: no answer of the client has the field %s (%s%s)", l.place, name, spell.Hint(name, fields), advice))
		}
	}
	return messages
}

// PlainName returns a field of a view without its brackets, as patterns name it.
func PlainName(field string) string { return strings.NewReplacer("()", "", "[]", "").Replace(field) }

// ownerOf returns the type that has a field, with the dot that follows it.
func ownerOf(field string) string { return field[:strings.LastIndexByte(field, '.')+1] }

// hasParts reports whether one of some paths goes on after another one, which ends with a dot.
func hasParts(owner string, paths []string) bool {
	for _, path := range paths {
		if strings.Contains(owner, "(") && strings.HasPrefix(path, owner) {
			return true
		}
	}
	return false
}
