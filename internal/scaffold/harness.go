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

// harness returns the source of the harness, with statements that set its times.
func (c *Config) harness(times []string) (string, error) {
	var args []string
	for _, arg := range c.Args {
		args = append(args, expression(arg))
	}
	var b strings.Builder
	data := map[string]any{"Path": c.Server.Path, "Target": Target, "Args": args, "Ready": c.Ready, "Times": times}
	if err := harnessTemplate.Execute(&b, data); err != nil {
		return "", err
	}
	src, err := format.Source([]byte(b.String()))
	return string(src), err
}

// expression turns an argument into Go: "-node="+name for -node={name}.
func expression(arg string) string {
	var terms []string
	for i, text := range strings.Split(arg, Placeholder) {
		if i > 0 {
			terms = append(terms, "name")
		}
		if text != "" || arg == "" {
			terms = append(terms, strconv.Quote(text))
		}
	}
	return strings.Join(terms, "+")
}
