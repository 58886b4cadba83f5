package scaffold

import (
	_ "embed"
	"fmt"
	"go/format"
	"strconv"
	"strings"
	"text/template"
)

//go:embed harness.go.tmpl
var harnessText string

var harnessTemplate = template.Must(template.New("harness").Parse(harnessText))

// Target is the name of the fuzz function.
const Target = "FuzzCluster"

// Placeholder stands for the name of the machine in an argument of the server.
const Placeholder = "{name}"

// MaxMachines is the size of the largest cluster.
const MaxMachines = 16

// names returns the names of n machines.
func names(n int) []string {
	list := make([]string, n)
	for i := range list {
		list[i] = string(rune('a' + i))
	}
	return list
}

// harness returns the source of the harness, with statements that set its times.
func (c *Config) harness(times []string) (string, error) {
	data := map[string]any{"Path": c.Server.Path, "Target": Target, "Names": names(c.Machines), "Program": c.program(), "Ready": c.Ready, "Settings": c.Settings, "Times": times}
	if c.Client != nil {
		data["Client"], data["Imports"], data["Connect"] = c.Client, c.Client.imports, c.Client.connect
	}
	return goSource(harnessTemplate, data)
}

// goSource returns the formatted output of a template.
func goSource(t *template.Template, data any) (string, error) {
	var b strings.Builder
	if err := t.Execute(&b, data); err != nil {
		return "", err
	}
	src, err := format.Source([]byte(b.String()))
	return string(src), err
}

// program returns the statements that start the server on the machine in the variable name.
func (c *Config) program() string {
	if len(c.Extras) == 0 {
		return fmt.Sprintf("c.Program(name, %s)", arguments(append([]string{c.Server.Path}, c.Args...)))
	}
	text := fmt.Sprintf("args := []string{%s}\n", arguments(c.Args))
	for _, e := range c.Extras {
		condition := `name == "` + strings.Join(e.Machines, `" || name == "`) + `"`
		text += fmt.Sprintf("if %s {\nargs = append(args, %s)\n}\n", condition, arguments(e.Args))
	}
	return text + fmt.Sprintf("c.Program(name, %q, args...)", c.Server.Path)
}

// arguments returns the source of a list of arguments. It breaks them into lines of moderate length, each of
// which begins with a flag.
func arguments(args []string) (text string) {
	const width = 60
	for _, arg := range args {
		separator := ", "
		if len(text)-strings.LastIndexByte(text, '\n') > width && strings.HasPrefix(arg, "-") {
			separator = ",\n"
		}
		text += separator + expression(arg)
	}
	return strings.TrimPrefix(text, ", ")
}

// expression turns an argument into Go: "-node="+name for -node={name}.
func expression(arg string) string {
	quote := strconv.Quote
	if oneLine := strings.ReplaceAll(arg, "\n", ""); oneLine != arg && strconv.CanBackquote(oneLine) {
		quote = func(text string) string { return "`" + text + "`" }
	}
	var terms []string
	for i, text := range strings.Split(arg, Placeholder) {
		if i > 0 {
			terms = append(terms, "name")
		}
		if text != "" || arg == "" {
			terms = append(terms, quote(text))
		}
	}
	return strings.Join(terms, "+")
}
