package symptom

import (
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// badNews has what it means that a check of ijongo does not hold. A check is named after its promise, which
// as a headline would read as good news.
var badNews = map[string]string{
	wire.ExitCheck:                         "a machine ends by itself",
	"the harness ends in order":            "the harness does not end in order",
	wire.ForbiddenCheck:                    "a machine prints a forbidden line",
	"no machine recovers from a panic":     "a machine panics, and recovers",
	"no machine has a data race":           "a machine has a data race",
	"no node has a data race":              "a node has a data race",
	"no server is deadlocked":              "a server is deadlocked",
	"every request ends":                   "a request never ends",
	"every machine gets ready":             "a machine does not get ready",
	"every server answers":                 "a server does not answer",
	"every shutdown ends within its grace": "a shutdown does not end within its grace",
	"a majority makes progress":            "a majority makes no progress",
	"the set-up succeeds":                  "the set-up fails",

	"every read is answered":         "a read is not answered",
	"every machine answers the same": "machines answer differently",
	"a new leader changes no answer": "a new leader changes an answer",
	"a restart changes no answer":    "a restart changes an answer",
	"faults change no answer":        "faults change an answer",

	"writes succeed after the faults":       "writes fail after the faults",
	"the history is decided":                "the history cannot be decided",
	"only what was written is read":         "a value is read that nobody wrote",
	"no value appears twice":                "a value appears twice",
	"reads never go back":                   "a read goes back in time",
	durableCheck:                            "an acknowledged write is missing",
	"all reads agree on the order":          "reads disagree on the order",
	"values keep the order of their writes": "values are not in the order of their writes",
	"the history is linearizable":           "the history is not linearizable",
	"the total of all accounts is constant": "the total of all accounts has changed",
	"no account is overdrawn":               "an account is overdrawn",
	"balances follow from the transfers":    "balances do not follow from the transfers",
	"every value is delivered":              "a value is never delivered",
	"the lock has one holder":               "the lock has two holders",
	"fencing tokens increase":               "a fencing token does not increase",
	"a session reads its writes":            "a session misses its own write",
	"a session's reads never go back":       "a session's read goes back in time",
	"ids are unique":                        "an id is issued twice",
	"ids increase":                          "an id does not increase",
	"there is one leader at a time":         "there are two leaders at a time",
	"a term has one leader":                 "a term has two leaders",
	"a leader is elected":                   "no leader is elected",
	wire.ConvergedCheck:                     "the replicas do not converge",
	"transactions are isolated":             "transactions are not isolated",

	wire.SameDecisionCheck: "nodes decide different values",
	"all nodes agree":      "nodes disagree",
	wire.DurableCheck:      "a decision is lost",
	wire.ProgressCheck:     "a member makes no progress",
	wire.NodeDeadlockCheck: "a node is deadlocked",
	wire.NodeHangCheck:     "a node hangs",
	"goroutines block":     "the goroutines of a node never block",
	wire.AnsweredCheck:     "requests are not answered",

	"every call returns":                  "a call does not return",
	"every member starts again":           "a member never starts again",
	"every server starts again":           "a server never starts again",
	"a stream delivers what was written":  "a stream does not deliver what was written",
	"a close delivers what was written":   "a stream ends wrongly after a close",
	"a healthy node accepts requests":     "a healthy node rejects a request",
	"slots are decided in order and once": "a slot is decided out of order",
	"only proposed values are decided":    "a value is decided that nobody has proposed",
	"an idle cluster goes quiet":          "an idle cluster keeps sending",
	"a stopped node leaves no goroutine":  "a stopped node leaves a goroutine",
	"nothing gives up after mild faults":  "a node gives up after mild faults",
	"messages do not multiply":            "there is a storm of messages",
	"no node fails its test":              "a node fails its test",

	"an offset has one value":                 "an offset has two values",
	"a reader's offsets ascend":               "a reader's offsets go back",
	"no message is skipped":                   "a message is skipped",
	"progress is notified after its messages": "progress is notified before its messages",
	"removed messages stay removed":           "a removed message comes back",
	"committed offsets never go back":         "a committed offset goes back",

	"revisions do not go back":                                 "a revision goes back",
	"a watch gets each revision once, in order":                "a watch misses or repeats a revision",
	"a watch hears that a revision is over when it has got it": "a watch hears that a revision is over, and has not got it",
	"all watches get the same changes":                         "watches get different changes",
}

var (
	anomaly    = regexp.MustCompile(`^there is no (.* anomaly)$`)
	annotation = regexp.MustCompile(`^(always|agree|never|unreachable|eventually) `)
)

// NamesOwnCheck reports whether a text begins with the name of an annotation, or of a check of ijongo.
func NamesOwnCheck(text string) bool {
	name, _, _ := strings.Cut(text, ": ")
	name, _, _ = strings.Cut(name, ", ")
	return badNews[name] != "" || anomaly.MatchString(name) || annotation.MatchString(name)
}

// durableCheck also fails for an error of its read, or for a value that was never acknowledged.
const durableCheck = "what was written is there"

// Headline says what has gone wrong. The key of a violated check is that check and the state in which it was.
func (s Symptom) Headline() string {
	key, check := s.key, s.check
	state, isCheck := strings.CutPrefix(key, check)
	if check == "" || !isCheck {
		return key
	}
	if state = strings.TrimPrefix(state, ", "); state != "" {
		state = ": " + state
	}
	switch {
	case s.Unanswered && !strings.Contains(badNews[check], "answer"):
		return `the check "` + check + `" gets only errors or timeouts` + state
	case badNews[check] != "" && (check != durableCheck || s.Missing):
		return badNews[check] + state
	case anomaly.MatchString(check):
		name := anomaly.FindStringSubmatch(check)[1]
		if strings.ContainsRune("aeiou", rune(name[0])) {
			return "there is an " + name + state
		}
		return "there is a " + name + state
	case annotation.MatchString(check):
		return `the annotation "` + check + `" is violated` + state
	}
	return `the check "` + check + `" fails` + state
}
