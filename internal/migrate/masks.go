package migrate

import (
	"bytes"
	"regexp"
)

var (
	oldMasksHeader = regexp.MustCompile(`^((?:\s|#.*\n)*ijongo[ \t]+masks[ \t]+)([123])(\s|#|$)`)

	// learntMask matches a line that masks a part of a method's result, with the comment of the learner.
	learntMask = regexp.MustCompile(`(?m)^[ \t]*mask[ \t]+\S*[^\s)][ \t]+# (differed in|too few runs) .*`)
)

// Masks converts a file of masks to "ijongo masks 4". Each line keeps its number and its comment, since errors name
// lines, and since a search that has checked the masks writes the text back.
//
// Version 1 becomes the line "wide". The learner of version 2 took every differing number for noise, also one that a
// call had sent. So its masks become "unchecked", apart from those for what changes over time, without any restart.
// Before version 4 no line said that masks are unaccepted. Their user was told to read them, so they count as accepted.
func Masks(text []byte) []byte {
	header := oldMasksHeader.FindSubmatch(text)
	if header == nil {
		return text
	}
	text = oldMasksHeader.ReplaceAll(text, []byte("${1}4${3}"))
	switch string(header[2]) {
	case "1":
		return append(text, "\nwide\n"...)
	case "3":
		return text
	}
	return learntMask.ReplaceAllFunc(text, func(line []byte) []byte {
		if bytes.Contains(line, []byte("over time")) {
			return line
		}
		return bytes.Replace(line, []byte("mask"), []byte("unchecked"), 1)
	})
}
