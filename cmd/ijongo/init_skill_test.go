package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/command/scaffold"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

func TestSkillHasTheFormat(t *testing.T) {
	// A plain value of YAML has neither ": " nor " #".
	m := regexp.MustCompile(`\A---\nname: ijongo\ndescription: ([^:#\n]+)\n---\n`).FindStringSubmatch(scaffold.Skill)
	if m == nil || len(m[1]) > 1024 {
		t.Errorf("want front matter with the name, and a description of up to 1024 characters; got %q", m)
	}
}

var skillCommand = regexp.MustCompile("(?m)(?:^    |`)ijongo (\\w+)([^`>\n]*)")

// TestSkillCommands checks that the commands, flags and topics of the skill exist.
func TestSkillCommands(t *testing.T) {
	commands := skillCommand.FindAllStringSubmatch(scaffold.Skill, -1)
	if len(commands) < 12 {
		t.Errorf("only %d commands found", len(commands))
	}
	for _, m := range commands {
		if args := strings.Fields(m[2]); m[1] != "help" {
			if err := parseExample(t, m[1], args); err != nil {
				t.Errorf("%s: %v", m[0], err)
			}
		} else if out := output(t, append([]string{"help"}, args...)...); strings.HasPrefix(out, "ijongo help: ") {
			t.Errorf("%s: %s", m[0], out)
		}
	}
}

// skillField matches the path of a field, as jq writes it, and the fields that the skill's filter selects.
var skillField = regexp.MustCompile("`((?:\\.[A-Z]\\w*(?:\\[\\])?)+)`|\\{([\\w, ]+)\\}")

// TestSkill_Slow searches for the skill's suspicion, and then for its refinement. The answers have to be those that
// the skill gives, and the records have to have all fields that it names.
func TestSkill_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	sidecar := fencedBlock.FindStringSubmatch(scaffold.Skill)[3]
	search := regexp.MustCompile(`ijongo fuzz -goal .* -json \.`).FindString(scaffold.Skill)
	search = strings.Replace(search, "-time 60s -shrink 20s", "-execs 1000 -workers 1 -shrink off", 1)
	script := useOwnRuntime + `
cd m
cp harness_test.go ../broken.go
exec sed -i 's|// the bug.*|; n.log.Sync()|' harness_test.go
answer 2 'not reached' ` + search + `
cp ../broken.go harness_test.go
exec sed -i 's/again < 1 && slot > 0/again <= slot/' reuse.ijon
answer 1 breaks ` + search + `
` + exampleOfNodes(t) + "-- m/reuse.ijon --\n" + sidecar
	file := filepath.Join(t.TempDir(), "skill.txtar")
	if err := os.WriteFile(file, []byte(script), 0o666); err != nil {
		t.Fatal(err)
	}
	printed := map[string]bool{}
	note := func(record []byte) error {
		var value any
		err := json.Unmarshal(record, &value)
		addPaths(printed, "", value)
		return err
	}
	// So small a harness has no cause for these fields, and neither search has a passing run with the stages.
	rare, err := json.Marshal(answer.Answer{
		Shared: []answer.Trait{{}}, Stages: []answer.Stage{{Branch: &answer.Branch{}}}, Failures: []answer.Failure{{Needless: true}},
		Bounds: verdict.Bounds{Checks: []verdict.CheckBound{{}}},
	})
	if err := errors.Join(err, note(fmt.Appendf(nil, `{"Data":{"Answers":[%s]}}`, rare))); err != nil {
		t.Fatal(err)
	}
	expect := func(ts *testscript.TestScript, _ bool, args []string) {
		code := exitCodeOf(ts, args[2], args[3:]...)
		lines := strings.Split(strings.TrimSpace(ts.ReadFile("stdout")), "\n")
		end := lines[len(lines)-1]
		if code != int(args[0][0]-'0') || !strings.HasPrefix(end, `{"Type":"end"`) || !strings.Contains(end, `"Answer":"`+args[1]+`"`) {
			ts.Fatalf("exit code %d; want %s, and the answer %q", code, args[0], args[1])
		}
		ts.Check(note([]byte(end)))
	}
	t.Run("searches", func(t *testing.T) { // which returns when the script has ended
		testscript.Run(t, testscript.Params{
			Files: []string{file}, Setup: trimmedEnvironment,
			Cmds: map[string]func(*testscript.TestScript, bool, []string){"answer": expect},
		})
	})
	fields := skillField.FindAllStringSubmatch(scaffold.Skill, -1)
	if len(fields) < 15 {
		t.Errorf("only %d fields found", len(fields))
	}
	for _, m := range fields {
		for field := range strings.SplitSeq(m[1]+m[2], ", ") {
			field = "." + strings.TrimPrefix(field, ".")
			const each = ".Data.Answers[]"
			parents := []string{".Data", each, each + ".Failures[]", each + ".Stages[]", each + ".Stages[].Conditions[]"}
			if !slices.ContainsFunc(parents, func(parent string) bool { return printed[parent+field] }) {
				t.Errorf("no record has the field %s", field)
			}
		}
	}
}

// addPaths adds the path of a JSON value, and those of all that it contains.
func addPaths(paths map[string]bool, path string, value any) {
	paths[path] = true
	switch value := value.(type) {
	case map[string]any:
		for name, field := range value {
			addPaths(paths, path+"."+name, field)
		}
	case []any:
		for _, element := range value {
			addPaths(paths, path+"[]", element)
		}
	}
}
