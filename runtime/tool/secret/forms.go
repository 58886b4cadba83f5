//go:build go1.27

package secret

import (
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"html"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A form is one way to write a part.
type form struct {
	text string

	// isEncoded is set if the text shows no word of the part, so that it is never ordinary.
	isEncoded bool

	// alphabet has the characters that may continue the text. Those beside it share bits with the part.
	alphabet string
}

const base64Alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/-_"

// forms returns the ways in which a program may write a part. Some may be equal.
func (p part) forms() []form {
	text := p.text
	inner := func(s string) string { return s[1 : len(s)-1] }
	inJSON, _ := json.Marshal(text) // a string always has an encoding
	var forms []form
	for _, escaped := range []string{
		text, inner(strconv.Quote(text)), inner(strconv.QuoteToASCII(text)), inner(string(inJSON)), html.EscapeString(text),
		inner(strconv.Quote(inner(strconv.Quote(text)))), // an error with %q in a structured log
		url.QueryEscape(text), url.PathEscape(text), url.User(text).String(),
	} {
		forms = append(forms, form{text: escaped})
	}
	data := []byte(text)
	for _, e := range []*base64.Encoding{base64.RawStdEncoding, base64.RawURLEncoding} {
		for before := range 3 { // the bytes that precede the text in its group of three
			encoded := e.EncodeToString(append(make([]byte, before), data...))
			first, end := (8*before+5)/6, 8*(before+len(data))/6 // the characters that depend on the text alone
			forms = append(forms, form{encoded[first:end], true, base64Alphabet})
		}
	}
	// Without its numbers, a whole value such as node-1 would match what is said of any node.
	if p.kind != whole || segment().FindString(text) == text {
		for _, f := range forms {
			if f.text = inKey(f.text); hasLetters().MatchString(f.text) {
				forms = append(forms, f)
			}
		}
	}
	for _, inNumbers := range []string{
		hex.EncodeToString(data), fmt.Sprintf("% x", data), inner(fmt.Sprint(data)),
		inner(strings.TrimPrefix(fmt.Sprintf("%#v", data), "[]byte")),
	} {
		forms = append(forms, form{text: inNumbers, isEncoded: true})
	}
	return forms
}

var (
	number = lazy(`\d+([-+.,:/T]\d+)*Z?`)

	// hasLetters matches a key that says more than that there were numbers.
	hasLetters = lazy(`(?s)([^\PLN].*){4}`)
)

// inKey returns a text as the key of a failure has it, with N for each number.
func inKey(text string) string { return number().ReplaceAllString(text, "N") }

// decodings returns what a text may be an escaped or encoded form of.
func decodings(text string) (plain []string) {
	add := func(s string, err error) {
		if err == nil && s != text && !slices.Contains(plain, s) {
			plain = append(plain, s)
		}
	}
	add(url.PathUnescape(text))
	add(url.QueryUnescape(text))
	var inJSON string
	err := json.Unmarshal([]byte(`"`+text+`"`), &inJSON)
	add(inJSON, err)
	if isOrdinary(text) {
		return plain
	}
	// Nearly every word is valid base64, so bytes that are no text count only if they are enough for a key.
	const shortestKey = 12
	for _, decode := range []func(string) ([]byte, error){hex.DecodeString, base64.RawStdEncoding.DecodeString, base64.RawURLEncoding.DecodeString} {
		if data, err := decode(strings.TrimRight(text, "=")); len(data) >= shortestKey || isText(string(data)) {
			add(string(data), err)
		}
	}
	return plain
}

func isText(s string) bool {
	return utf8.ValidString(s) && !strings.ContainsFunc(s, func(r rune) bool { return !unicode.IsPrint(r) && !unicode.IsSpace(r) })
}
