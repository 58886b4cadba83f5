package process

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"
)

// secrets keeps the values of environment variables out of all that a target says. A server that logs its
// configuration would otherwise put its password into timelines, reports and the key of its failure.
type secrets []secret

type secret struct {
	name, value string
	inJSON      []byte
	isPublic    func() bool // the binary has the value, so it is a word of the source, such as "memory"
}

// shortestSecret is the length below which a value would match unrelated numbers and words.
const shortestSecret = 6

// HideValues keeps the values of the variables in t.Optional out of the results of t. Paths are left alone, because
// reports need them to find the source.
func (t *Target) HideValues() {
	var all secrets
	binary := t.Binary
	for _, name := range t.Optional {
		value := os.Getenv(name)
		if len(value) < shortestSecret || filepath.IsAbs(value) {
			continue
		}
		quoted, _ := json.Marshal(value) // a string always has an encoding
		all = append(all, secret{name, value, quoted[1 : len(quoted)-1], sync.OnceValue(func() bool {
			code, err := os.ReadFile(binary)
			return err == nil && bytes.Contains(code, []byte(value))
		})})
	}
	slices.SortFunc(all, func(a, b secret) int { return len(b.value) - len(a.value) }) // a URL may contain a password
	t.secrets = all
}

// hide replaces each value in a text by the name of its variable, as in $DB_PASS.
func (all secrets) hide(text string) string {
	for _, s := range all {
		if strings.Contains(text, s.value) && !s.isPublic() {
			text = strings.ReplaceAll(text, s.value, "$"+s.name)
		}
	}
	return text
}

// unmarshal is like json.Unmarshal, and hides the values in the texts of the result.
func (all secrets) unmarshal(data []byte, to any) error {
	err := json.Unmarshal(data, to)
	if slices.ContainsFunc(all, func(s secret) bool { return bytes.Contains(data, s.inJSON) && !s.isPublic() }) {
		all.hideIn(reflect.ValueOf(to))
	}
	return err
}

func (all secrets) hideIn(v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		v.SetString(all.hide(v.String()))
	case reflect.Pointer:
		all.hideIn(v.Elem())
	case reflect.Slice:
		for i := range v.Len() {
			all.hideIn(v.Index(i))
		}
	case reflect.Struct:
		for field, value := range v.Fields() {
			if field.IsExported() && field.Name != "Scenario" { // which has to replay as it is
				all.hideIn(value)
			}
		}
	}
}
