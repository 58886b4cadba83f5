package process

import (
	"fmt"
	"reflect"

	"github.com/ijongo/ijongo/runtime/tool/secret"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// SetSecrets keeps the secrets that h knows out of all that t says.
func (t *Target) SetSecrets(h *secret.Hider) { t.secrets = h }

// Hide returns a text without the secrets of t.
func (t *Target) Hide(text string) string { return t.secrets.Hide(text) }

// checkInput returns an error if a failing run cannot be saved, because its input has a credential. An input has to
// replay as it is, so nothing in it can be hidden.
func (t *Target) checkInput(o *wire.Outcome) error {
	input := string(o.Input)
	if o.Played != nil {
		input += "\n" + o.Played.Scenario
	}
	if name := t.secrets.Credential(input); name != "" {
		return fmt.Errorf("a run fails, but it is not saved, because its input has a secret from $%s "+
			"(write a made-up value in the harness; if the value is no secret, search with -env %[1]s)", name)
	}
	return nil
}

// hideIn removes the secrets of t from a message.
func (t *Target) hideIn(m *wire.Message) {
	if t.secrets == nil {
		return
	}
	if m.Failure != nil {
		if err := t.checkInput(m.Failure); err != nil {
			*m = wire.Message{Error: err.Error()}
			return
		}
	}
	hideTexts(t.secrets, reflect.ValueOf(m))
}

// hideTexts hides secrets in all texts that an addressable value has, apart from scenarios, which have to replay.
func hideTexts(h *secret.Hider, v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		v.SetString(h.Hide(v.String()))
	case reflect.Pointer:
		hideTexts(h, v.Elem())
	case reflect.Slice, reflect.Array:
		if v.Len() == 0 || v.Index(0).CanInt() || v.Index(0).CanUint() {
			return
		}
		for i := range v.Len() {
			hideTexts(h, v.Index(i))
		}
	case reflect.Map:
		if v.Len() == 0 {
			return
		}
		hidden := reflect.MakeMapWithSize(v.Type(), v.Len())
		for key, value := range v.Seq2() {
			hidden.SetMapIndex(hiddenCopy(h, key), hiddenCopy(h, value))
		}
		v.Set(hidden)
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[wire.Entry]() { // the bytes of a packet or a file
			h.Blank(v.Addr().Interface().(*wire.Entry).Data)
		}
		for field, value := range v.Fields() {
			isScenario := field.Name == "Scenario" || field.Name == "Moved"
			if field.IsExported() && !isScenario {
				hideTexts(h, value)
			}
		}
	}
}

func hiddenCopy(h *secret.Hider, v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	hideTexts(h, c)
	return c
}
