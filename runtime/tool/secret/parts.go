//go:build go1.27

package secret

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// A part is a value, or something in it that a program may print alone.
type part struct {
	text string
	kind kind
}

// A kind says what is known of a part.
type kind int

const (
	// A whole value may be made of ordinary words, so it is recognized only in one piece.
	whole kind = iota
	// An opaque part is no ordinary word, so its fragments are secrets too.
	opaque
	// A credential is like an opaque part, and its place says that it is secret, as with the password in a URL.
	credential
)

// lazy compiles a pattern on first use. Every process of a cluster's run initializes this package, and none needs it.
func lazy(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}

const inQuotes = `"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'`

var (
	// credentialName matches names such as DB_PASS, PGPASSWORD, apiKey and X-Amz-Signature.
	credentialName = lazy(`(?i)pass(word|wd|phrase)|secret|token|credential|authorization|cookie|signature|` +
		`(pass|pwd|key|auth|creds)s?($|[^a-z])|(^|[^a-z])(pw|sig)($|[^a-z])`)

	// userPassword matches the password in a URL, or in a data source such as app:PASSWORD@tcp(db)/app.
	userPassword = lazy(`://[^\s:/]*:([^\s/]+?)@[^\s@/,;]*(?:[\s/?,;]|$)|^[\w.-]+[:/]([^\s/]\S*)@`)

	// afterScheme matches the value of a header Authorization.
	afterScheme = lazy(`(?i)\b(?:bearer|basic|token|apikey) +([^\s"',;]+)`)

	// assignedName matches a name in a list, in JSON, in YAML or among flags, up to its value.
	assignedName  = lazy(`[\w.-]+["']?[ \t]*[=:][ \t]*|\B--?[\w.-]+[ \t]+`)
	assignedValue = lazy(`^(?:` + inQuotes + `|\{([^}"]*)\}|([^\s&;,"'{\[]+))`)

	quoted = lazy(inQuotes)

	// structure matches what shows that a value is more than one password, or than a list of them.
	structure = lazy(`://|^\s*[{\[]|\n.|^[\w.-]+=[^=]|^(?i:bearer|basic|token|apikey) `)

	word    = lazy(`[\pL\pN+/_.~-]+`)
	segment = lazy(`[\pL\pN]+`)

	// ordinarySegment matches texts such as "disable", "Berlin", "UTF", "node12" and "5432".
	ordinarySegment = lazy(`^(?:(?:\p{Lu}?\p{Ll}{1,12}|\p{Lu}{1,12})\d{0,2}|\d{1,7}|\d{1,4}[a-zA-Z]{1,3})$`)
)

// isOrdinary reports whether a text has only short words and numbers.
func isOrdinary(text string) bool { return opaqueCore(text) == "" }

// opaqueCore returns a text without the ordinary words and numbers at its ends.
func opaqueCore(text string) string {
	unusual := slices.DeleteFunc(segment().FindAllStringIndex(text, -1), func(at []int) bool {
		return ordinarySegment().MatchString(text[at[0]:at[1]])
	})
	if len(unusual) == 0 {
		return ""
	}
	return text[unusual[0][0]:unusual[len(unusual)-1][1]]
}

// partsOf returns the parts of the value of a variable, and of what they decode to.
func partsOf(name, value string) []part {
	const deepest = 2 // such as base64 in JSON in base64
	var found []part
	seen := map[part]bool{}
	var add func(parts []part, depth int)
	add = func(parts []part, depth int) {
		for _, p := range parts {
			if seen[p] {
				continue
			}
			seen[p] = true
			found = append(found, p)
			if depth == deepest {
				continue
			}
			for _, plain := range decodings(p.text) {
				if isText(plain) {
					add(split(plain, p.kind == credential), depth+1)
				} else {
					add([]part{{plain, p.kind}}, deepest)
				}
			}
		}
	}
	add(split(value, credentialName().MatchString(name)), 0)
	return found
}

// split returns a value and its parts. isSecret says that its name or its place is that of a credential.
func split(value string, isSecret bool) []part {
	parts := credentialsIn(value)
	if isPath(value, isSecret) { // reports need paths to find the source
		return parts
	}
	value = strings.TrimSpace(value)
	parts = append(parts, part{value, whole})
	switch {
	case isSecret && !structure().MatchString(value):
		parts = append(parts, part{value, credential})
		for item := range strings.SplitSeq(value, ",") {
			_, password, hasUser := strings.Cut(item, ":")
			if !hasUser {
				password = item
			}
			parts = append(parts, part{strings.TrimSpace(password), credential})
		}
	case isSecret && strings.HasPrefix(value, "["): // a list in JSON
		for _, m := range quoted().FindAllStringSubmatch(value, -1) {
			parts = append(parts, part{cmp.Or(m[1:]...), opaque})
		}
	}
	for _, w := range word().FindAllString(value, -1) {
		if core := opaqueCore(w); core != "" && !isOnHost(w) {
			parts = append(parts, part{core, opaque})
			for s := range strings.SplitSeq(core, ".") { // each part of a web token decodes alone
				if !isOrdinary(s) {
					parts = append(parts, part{s, opaque})
				}
			}
		}
	}
	return parts
}

// credentialsIn returns the parts of a value that its syntax marks as secret.
func credentialsIn(value string) (parts []part) {
	// A password that is too short to be recognized alone is recognized with the text around it.
	add := func(password, around string) {
		if password != "" && len(password) < shortest {
			password = around
		}
		parts = append(parts, part{password, credential})
	}
	for _, m := range userPassword().FindAllStringSubmatch(value, -1) {
		password := cmp.Or(m[1:]...)
		add(password, strings.TrimPrefix(m[0][:strings.LastIndex(m[0], "@")+1], "://"))
	}
	for _, m := range afterScheme().FindAllStringSubmatch(value, -1) {
		add(m[1], m[0])
	}
	for _, at := range assignedName().FindAllStringIndex(value, -1) {
		name, rest := value[at[0]:at[1]], value[at[1]:]
		isUser := strings.HasSuffix(value[:at[0]], "://")
		if isUser || !credentialName().MatchString(name) || strings.HasPrefix(rest, "//") {
			continue
		}
		if scheme := afterScheme().FindStringIndex(rest); scheme != nil && scheme[0] <= len(`"`) {
			continue // the word "Bearer" is no secret
		}
		if m := assignedValue().FindStringSubmatch(rest); m != nil && !isOnHost(cmp.Or(m[1:]...)) {
			add(cmp.Or(m[1:]...), name+m[0])
		}
	}
	return parts
}

// isPath reports whether a value names a file. A key in base64 may begin with a slash too.
func isPath(value string, isSecret bool) bool {
	return filepath.IsAbs(value) && (!isSecret || isOnHost(value))
}

// isOnHost reports whether a text is a path that begins with a directory of this host.
func isOnHost(text string) bool {
	first, _, _ := strings.Cut(strings.TrimLeft(text, "/"), "/")
	if !strings.HasPrefix(text, "/") || first == "" {
		return false
	}
	_, err := os.Stat("/" + first)
	return err == nil
}
