//go:build unix

package main

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testhost"
)

// completed returns the words in a list of completions, without their descriptions.
func completed(list string) string {
	return strings.Join(strings.Fields(regexp.MustCompile(`\t.*`).ReplaceAllString(list, "")), " ")
}

func TestCompletions(t *testing.T) {
	defer func(was string) { hostOS = was }(hostOS)
	hostOS = "windows" // where no other command runs
	for line, want := range map[string]string{
		"ex":                     "expand explain",
		"help ex":                "exit-codes expand explain",
		"help -all no":           "nodes",
		"help nodes ":            "",
		"he":                     "help",
		"help -all fu":           "fuzz",
		"help fuzz -":            "-all",
		"help cover g":           "gaps",
		"help completion ":       "",
		"completion ":            "bash fish zsh",
		"cover ":                 "diff export gaps merge rank",
		"cover .":                "",
		"cover -j":               "-json",
		"cover gaps -":           "-all -json",
		"fuzz ":                  "",
		"fuzz . -race -ti":       "-time -timeout",
		"fuzz --wo":              "--workers",
		"fuzz -dir -":            "",
		"fuzz -dir=x -wo":        "-workers",
		"fuzz -- -":              "",
		"test . -args -":         "",
		"init -env K = V -ma":    "-machines",
		"init -env K=V ./kv -ma": "",
	} {
		if got := completed(output(t, strings.Split(completeCommand+" "+line, " ")...)); got != want {
			t.Errorf("%q: got %q, want %q", line, got, want)
		}
	}
	if got := output(t, "completion", "bash"); got != completionScripts["bash"] {
		t.Errorf("ijongo completion bash prints %q", got)
	}
}

// shellDrivers complete $LINE as the tab key does, and print the finished word last. Bash and zsh
// complete only while they read commands interactively, and zsh only from a terminal.
var shellDrivers = map[string]string{
	"bash": `printf 'eval "$(ijongo completion bash)"\n%s\t\001echo \n' "$LINE" | bash --norc -i 2>/dev/null`,
	"fish": `ijongo completion fish | source; complete -C "$LINE"`,
	"zsh": `zmodload zsh/zpty; zpty z zsh -fi
		zpty -w z 'bindkey -e; autoload compinit; compinit -uD; source <(ijongo completion zsh); PS1=re""ady'
		zpty -r z seen '*ready*'
		zpty -w z "$LINE"$'\t >result; exit\001echo '
		zpty -r z >/dev/null; cat result`,
}

func TestCompletionInShells(t *testing.T) {
	for shell := range completionScripts {
		t.Run(shell, func(t *testing.T) {
			if _, err := exec.LookPath(shell); err != nil {
				testhost.Lacks(t, err)
			}
			home := t.TempDir()
			if err := os.WriteFile(home+"/lost.scenario", nil, 0o666); err != nil {
				t.Fatal(err)
			}
			for line, want := range map[string]string{
				"fu":                             "fuzz",
				"help cover ga":                  "gaps",
				"init -ready 'a b' -env K=V -ma": "-machines",
				"replay lo":                      "lost.scenario",
				"fuzz -known=lo":                 "-known=lost.scenario",
				"nosuch lo":                      "lost.scenario",
			} {
				cmd := exec.CommandContext(t.Context(), shell, "-c", shellDrivers[shell])
				cmd.Dir = home
				cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + home, "TERM=xterm", "LINE=ijongo " + line}
				cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // an interactive shell would take over the terminal
				out, err := cmd.Output()
				if err != nil || !strings.HasSuffix(" "+completed(string(out)), " "+want) {
					t.Errorf("%q: got %q and error %v, want %q", line, out, err, want)
				}
			}
		})
	}
}
