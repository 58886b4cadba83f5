package scaffold

import (
	_ "embed"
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
	var b strings.Builder
	data := map[string]any{"Path": c.Server.Path, "Target": Target, "Names": names(c.Machines), "Args": arguments(c.Server.Path, c.Args), "Ready": c.Ready, "Settings": c.Settings, "Times": times}
	if c.Client != nil {
		data["Client"], data["Imports"], data["Connect"] = c.Client, c.Client.imports, c.Client.connect
	}
	if err := harnessTemplate.Execute(&b, data); err != nil {
		return "", err
	}
	src, err := format.Source([]byte(b.String()))
	return string(src), err
}

// arguments returns the source of the arguments that follow the name in the call of Program. It breaks them
// into lines of moderate length, each of which begins with a flag.
func arguments(path string, args []string) string {
	const width = 60
	text := strconv.Quote(path)
	for _, arg := range args {
		separator := ", "
		if len(text)-strings.LastIndexByte(text, '\n') > width && strings.HasPrefix(arg, "-") {
			separator = ",\n"
		}
		text += separator + expression(arg)
	}
	return text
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
