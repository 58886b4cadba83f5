package suggest

import (
	"context"
	"regexp"
	"slices"

	"github.com/ijongo/ijongo/internal/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
)

// utility matches the import paths of libraries whose states are not those of a server's protocol:
// formats, transports, telemetry, command lines, and the clients of clouds. Each has states in plenty.
var utility = regexp.MustCompile(`(?i)^(golang\.org/x|google\.golang\.org|cloud\.google\.com|go\.opentelemetry\.io|modernc\.org)/|` +
	`json|yaml|toml|xml|protobuf|msgpack|codec|encoding|compress|crypto|pars(e|er|ing)\b|template|regexp|openapi|` +
	`grpc|http2|websocket|logr|zerolog|logging|hclog|metrics|telemetry|tracing|client_golang|sdk|azure|` +
	`\b(hcl|cbor|csv|zstd|lz4|snappy|brotli|jwt|dns|zap|p?flags?|cli|cobra|viper|kingpin|term|aws)\b`)

// withDependencies returns the packages that patterns match, and those that they import, directly or
// not: all of their own modules, and the others that are not reached through a utility.
func withDependencies(ctx context.Context, dir string, patterns []string) (paths []string, own map[string]bool, err error) {
	type listed struct {
		ImportPath        string
		DepOnly           bool
		Imports, CgoFiles []string
		Module            *struct{ Path string }
	}
	args := append([]string{"list", "-deps", "-json=ImportPath,DepOnly,Imports,CgoFiles,Module", "--"}, patterns...)
	all, err := goenv.Decode[listed](module.Go(ctx, dir, args...))
	own, reached := map[string]bool{}, map[string]bool{}
	for _, p := range all {
		if !p.DepOnly && p.Module != nil {
			own[p.Module.Path], reached[p.ImportPath] = true, true
		}
	}
	for _, p := range slices.Backward(all) { // a package comes before its imports
		if !reached[p.ImportPath] || p.Module == nil || p.Module.Path == module.Runtime {
			continue
		}
		if own[p.Module.Path] || len(p.CgoFiles) == 0 && !utility.MatchString(p.ImportPath) {
			paths = append(paths, p.ImportPath)
			for _, path := range p.Imports {
				reached[path] = true
			}
		}
	}
	slices.Reverse(paths)
	return paths, own, err
}

// mostDependencies bounds the modules that suggestions add to a build, which instruments all of each.
const mostDependencies = 3

// syntactic matches the types whose state is a position in a text or a stream.
var syntactic = regexp.MustCompile(`(?i)(parser|lexer|scanner|tokenizer|decoder|encoder|reader|writer|iterator)$`)

// interleave alternates ranked suggestions for the own modules with those for dependencies, whose
// scores grow with their size. A dependency counts if a field in it goes through named states.
func interleave(ranked []Suggestion, own map[string]bool) (all []Suggestion) {
	var modules []string
	var inside, outside []Suggestion
	for _, s := range ranked {
		switch {
		case s.Module == "" || own[s.Module]:
			inside = append(inside, s)
		case s.field != nil && syntactic.MatchString(s.field.owner):
		default:
			outside = append(outside, s)
			if s.field != nil && constantsOf(s.field.Type()) >= 2 && !slices.Contains(modules, s.Module) {
				modules = append(modules, s.Module)
			}
		}
	}
	modules = modules[:min(len(modules), mostDependencies)]
	outside = slices.DeleteFunc(outside, func(s Suggestion) bool { return !slices.Contains(modules, s.Module) })
	for i := range max(len(inside), len(outside)) {
		for _, list := range [][]Suggestion{inside, outside} {
			if i < len(list) {
				all = append(all, list[i])
			}
		}
	}
	return all
}
