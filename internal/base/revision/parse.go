package revision

import (
	"bytes"
	"errors"
	"fmt"
	"path"
	"regexp"
	"strings"

	"github.com/bluekeyes/go-gitdiff/gitdiff"

	"github.com/ijongo/ijongo/internal/base/textfile"
)

// A patch is a parsed unified diff, or a series of them.
type patch struct {
	files    []*gitdiff.File
	named    []string // files that diff -r mentions without their content
	twoTrees bool     // it compares two directories
	exact    bool     // git wrote the names, and their prefixes are gone
}

var (
	color     = regexp.MustCompile("\x1b\\[[0-9;]*m")
	colored   = regexp.MustCompile("(?m)^\x1b\\[[0-9;]*m(diff|---) ")
	trailing  = regexp.MustCompile(`(?m) +$`)
	combined  = regexp.MustCompile(`(?m)^diff --(cc|combined) `)
	gitHeader = regexp.MustCompile(`(?m)^diff --git `)
	pair      = regexp.MustCompile(`(?m)^--- ([^"\t\n]+).*\n\+\+\+ ([^"\t\n]+)`)
	onlyIn    = regexp.MustCompile(`(?m)^Only in (.+): (.+)$`)
	binary    = regexp.MustCompile(`(?m)^Binary files .+ and (.+) differ$`)
	atLine    = regexp.MustCompile(`^gitdiff: line (\d+): (.*)$`)
)

// parsePatch parses the content of the file name.
func parsePatch(name string, data []byte) (*patch, error) {
	text := normalize(data)
	if at := combined.FindStringIndex(text); at != nil {
		return nil, fmt.Errorf("%s:%d:1: a combined diff of a merge (compare with one parent: git diff HEAD^ HEAD)", name, 1+strings.Count(text[:at[0]], "\n"))
	}
	git := gitHeader.MatchString(text)
	text, twoTrees := mergeTrees(addPrefixes(text), git)
	files, _, err := gitdiff.Parse(strings.NewReader(text))
	if err != nil {
		where, what := name, err.Error()
		if m := atLine.FindStringSubmatch(what); m != nil {
			where, what = name+":"+m[1]+":1", m[2]
		}
		return nil, fmt.Errorf("%s: %s (write the patch again with git diff or diff -u)", where, what)
	}
	p := &patch{files: files, exact: git && !twoTrees, twoTrees: twoTrees}
	for _, f := range files {
		if f.OldName != f.NewName && !f.IsNew && !f.IsDelete && !f.IsRename && !f.IsCopy {
			f.OldName, p.exact = f.NewName, false // git diff --no-index a.go b.go
		}
	}
	if !git {
		for _, m := range onlyIn.FindAllStringSubmatch(text, -1) {
			p.named = append(p.named, path.Join(m[1], m[2]))
		}
		for _, m := range binary.FindAllStringSubmatch(text, -1) {
			p.named = append(p.named, m[1])
		}
	}
	if len(p.files)+len(p.named) == 0 && strings.TrimSpace(text) != "" {
		return nil, errors.New(name + ":1:1: not a unified diff (write it with git diff or diff -u)")
	}
	return p, nil
}

// normalize undoes what terminals, editors and mail do to a patch: colors,
// encodings, line ends and trailing spaces. Source lines are compared without
// their ends, so it does no harm that those of a source file go too.
func normalize(data []byte) string {
	data = bytes.ReplaceAll(textfile.Decode(data), []byte("\r\n"), []byte("\n"))
	if colored.Match(data) {
		data = color.ReplaceAll(data, nil)
	}
	data = trailing.ReplaceAll(data, nil)
	return strings.TrimSuffix(string(data), "\n") + "\n"
}

// mergeTrees reports whether a patch compares two directories. If so, it
// names all files as in the new one, also those that only the old one has.
func mergeTrees(text string, git bool) (string, bool) {
	for _, m := range pair.FindAllStringSubmatch(text, -1) {
		from, to := strings.Split(m[1], "/"), strings.Split(m[2], "/")
		if path.Base(m[1]) != path.Base(m[2]) {
			continue // added, deleted or renamed
		}
		if git {
			if strings.Contains(text, "\nrename from "+path.Join(from[1:]...)+"\n") || strings.Contains(text, "\ncopy from "+path.Join(from[1:]...)+"\n") {
				continue
			}
			from, to = from[1:], to[1:]
		}
		for len(from) > 0 && len(to) > 0 && from[len(from)-1] == to[len(to)-1] {
			from, to = from[:len(from)-1], to[:len(to)-1]
		}
		if len(from) == 0 || len(to) == 0 {
			break
		}
		return renameTree(text, strings.Join(from, "/"), strings.Join(to, "/")), true
	}
	return text, false
}

var headerLine = regexp.MustCompile(`(?m)^(diff --git|---|Only in|rename from|copy from) .*`)

// renameTree replaces the directory from at the start of the names in headers.
func renameTree(text, from, to string) string {
	name := regexp.MustCompile(`( "?(?:[a-z12]/)??)` + regexp.QuoteMeta(from) + `([/:])`)
	to = "${1}" + strings.ReplaceAll(to, "$", "$$") + "${2}"
	return headerLine.ReplaceAllStringFunc(text, func(line string) string { return name.ReplaceAllString(line, to) })
}

// addPrefixes gives the file names of git diff --no-prefix the first
// directory that the parser removes.
func addPrefixes(text string) string {
	const start = "diff --git "
	lines := strings.SplitAfter(text, "\n")
	for i, line := range lines {
		names, ok := strings.CutPrefix(line, start)
		if !ok {
			continue
		}
		header := lines[i+1:]
		for k, line := range header {
			if strings.HasPrefix(line, "@@ ") || strings.HasPrefix(line, start) {
				header = header[:k]
				break
			}
		}
		from, to, ok := unprefixed(strings.TrimSuffix(names, "\n"), header)
		if !ok {
			continue
		}
		lines[i] = start + prefixed(from) + " " + prefixed(to) + "\n"
		for k, line := range header {
			if strings.HasPrefix(line, "--- "+from) || strings.HasPrefix(line, "+++ "+to) {
				header[k] = line[:4] + prefixed(line[4:])
			}
		}
	}
	return strings.Join(lines, "")
}

// unprefixed splits the two names of a "diff --git" line, and reports whether
// they lack prefixes: they are equal, or those of a rename or a copy.
func unprefixed(names string, header []string) (from, to string, ok bool) {
	from = names[:len(names)/2]
	to = from
	for _, line := range header {
		switch words := strings.SplitN(strings.TrimSuffix(line, "\n"), " ", 3); {
		case len(words) < 3 || words[0] != "rename" && words[0] != "copy":
		case words[1] == "from":
			from = words[2]
		case words[1] == "to":
			to = words[2]
		}
	}
	return from, to, names == from+" "+to
}

func prefixed(name string) string {
	if rest, quoted := strings.CutPrefix(name, `"`); quoted {
		return `"a/` + rest
	}
	return "a/" + name
}
