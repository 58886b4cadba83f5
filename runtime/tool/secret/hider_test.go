//go:build go1.27

package secret

import (
	"encoding/base64"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// hiderOf returns a Hider for NAME=VALUE, in a program that contains the word "memory".
func hiderOf(variable string) *Hider {
	h := NewHider(Public("", "in memory"))
	name, value, _ := strings.Cut(variable, "=")
	h.Add(name, value)
	return h
}

func inBase64(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

func TestParts(t *testing.T) {
	for variable, secret := range map[string]string{
		"X=swordfish": "swordfish",
		"X=postgres://app:swordfish@db.invalid/app?sslmode=disable":      "swordfish",
		"X=redis://:swordfish@db.invalid:6379":                           "swordfish",
		"X=postgres://app:sword%2Ffish%21@db.invalid/app":                "sword/fish!",
		"X=amqp://app:sword@fish@db.invalid/app":                         "sword@fish",
		"X=nats://a:swordfish@a.invalid,nats://b:lanternfish@b.invalid":  "lanternfish",
		"X=nats://a:swordfish@a.invalid,nats://b:lanternfish@b.invalid/": "swordfish",
		"X=postgres://app:pw1@db.invalid/app":                            "app:pw1@",
		"X=app:swordfish@tcp(db.invalid:3306)/app":                       "swordfish",
		"X=https://madeUp4Token@git.invalid/app":                         "madeUp4Token",
		"X=https://hooks.invalid/services/madeUp4Token":                  "madeUp4Token",
		"X=https://db.invalid/?user=app&api_key=swordfish&v=1":           "swordfish",
		"X=host=db.invalid password='sword fish' user=app":               "sword fish",
		"X=Server=db.invalid;Pwd={sword;fish};Uid=app":                   "sword;fish",
		"X=-v --password swordfish":                                      "swordfish",
		"X=Bearer made-up-word":                                          "made-up-word",
		"X=Authorization: Bearer swordfish":                              "swordfish",
		"X=Basic " + inBase64("app:swordfish"):                           "swordfish",
		`X={"db": {"user": "app", "password": "sword\"fish"}}`:           `sword"fish`,
		"X=" + inBase64(`{"secret":"swordfish"}`):                        "swordfish",
		"X=user: app\nsecret: swordfish\n":                               "swordfish",
		"X=v1:madeUp4Token":                                              "madeUp4Token",
		"X=-----BEGIN KEY-----\nbWFkZVVw4Line1\nbWFkZVVw4Other\n-----":   "bWFkZVVw4Other",
		"API_TOKENS=swordfish,lanternfish":                               "lanternfish",
		`API_KEYS=["swordfish", "lanternfish"]`:                          "lanternfish",
		"BASIC_AUTH=app:swordfish":                                       "swordfish",
		"DB_PASS=swordfish\n":                                            "swordfish",
		"SECRET_KEY=/madeUp4Key/InBase64":                                "/madeUp4Key/InBase64",
	} {
		name, _, _ := strings.Cut(variable, "=")
		if got, want := hiderOf(variable).Hide("<"+secret+"> is wrong"), "<$"+name+"> is wrong"; got != want {
			t.Errorf("%q: got %q, want %q", variable, got, want)
		}
	}
}

func TestForms(t *testing.T) {
	const password = `made"Up 4<Pass>/ö?~~`
	h := hiderOf("X=" + (&url.URL{Scheme: "postgres", User: url.UserPassword("app", password), Host: "db.invalid"}).String())
	data := []byte(password)
	for text, want := range map[string]string{
		fmt.Sprintf("%q", password):                        `"$X"`,
		fmt.Sprintf("%+q", password):                       `"$X"`,
		`"made\"Up 4\u003cPass\u003e/ö?~~"`:                `"$X"`,
		fmt.Sprintf("%x, %X, % x", data, data, data):       "$X, $X, $X",
		fmt.Sprintf("%v %#v", data, data):                  "[$X] []byte{$X}",
		"p=" + url.QueryEscape(password):                   "p=$X",
		"/" + url.PathEscape(password):                     "/$X",
		strings.ToUpper(password[:15]) + "...":             "$X...",
		inKey(password):                                    "$X",
		base64.RawURLEncoding.EncodeToString(data):         "$X",
		"Basic " + inBase64("a:"+password+"ab"):            "Basic $X==",
		"Basic " + inBase64("ab:"+password):                "Basic $X",
		"Basic " + inBase64("app:"+password+"xy"):          "Basic $X",
		"Basic " + inKey(inBase64("app:"+password+"xy")):   "Basic $X",
		password + password + " and " + password[4:] + ".": "$X$X and $X.",
	} {
		if got := h.Hide(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
	key := []byte("\x00\x91\xa2\xb3\xc4\xd5\xe6\xf7\x08\x19\x2a\x3b")
	if got := hiderOf(fmt.Sprintf("X=%x", key)).Hide(inBase64(string(key))); got != "$X" {
		t.Errorf("a key in another encoding is shown as %q", got)
	}
}

func TestOrdinaryTextStays(t *testing.T) {
	dir := t.TempDir()
	for variable, text := range map[string]string{
		"X=postgres://reader:swordfish@db.invalid:5432/orders?sslmode=disable": "postgres reader at db.invalid:5432/orders?sslmode=disable",
		"X=Authorization: Bearer swordfish":                                    "Authorization: Bearer is missing",
		`X={"type": "service_account", "key": "swordfish"}`:                    "the type service_account has a key",
		"X=Fix the deadlock between leader and follower":                       "a deadlock between leader and follower",
		"X=server1:2379,server2:2379":                                          "server1 cannot reach server2:2379",
		"DB_PASS=my-database-password":                                         "wrong password for the database",
		"DB_PASS=memory":                                                       "out of memory",
		"DB_PASS=12345":                                                        "12345 entries",
		"X=/data/madeUp4Dir":                                                   "/data/madeUp4Dir/log.go:12",
		"KEY_FILE=" + dir:                                                      dir + "/log.go:12",
		"X=-key=" + dir:                                                        dir + "/log.go:12",
	} {
		if got := hiderOf(variable).Hide(text); got != text {
			t.Errorf("%q: %q has become %q", variable, text, got)
		}
	}
}

func TestCredentials(t *testing.T) {
	h := NewHider(Public(""))
	h.AddCredentials("HOST", "madeUp4Host")
	h.AddCredentials("PROXY", "https://app:swordfish@proxy.invalid")
	h.Add("MODE", "strict")
	const text = "strict madeUp4Host refuses swordfish."
	data := []byte(text)
	h.Blank(data)
	if want := "****** madeUp4Host refuses *********."; string(data) != want {
		t.Errorf("got %q, want %q", data, want)
	}
	if got := h.Credential(text) + h.Credential("strict"); got != "PROXY" {
		t.Errorf("the credential is that of %q", got)
	}
	if got := h.LongestPublic(text); got != " madeUp4Host refuses " {
		t.Errorf("the longest public piece is %q", got)
	}
}

func TestPublic(t *testing.T) {
	program := filepath.Join(t.TempDir(), "program")
	if err := os.WriteFile(program, []byte("\x00memory\x00"), 0o600); err != nil {
		t.Fatal(err)
	}
	isPublic := Public(program, "MODE=strict")
	if !isPublic("memory") || !isPublic("strict") || isPublic("swordfish") {
		t.Error("only what the program or the other texts contain is public")
	}
}
