package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/cover/table"
)

// mostHoles is how many holes of an item are listed without -all.
const mostHoles = 10

func runGaps(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	fs := newFlags("cover gaps")
	all := fs.Bool("all", false, fmt.Sprintf("list every hole, not only %d for each annotation or automatic cross", mostHoles))
	asJSON := fs.Bool("json", false, "print a JSON array")
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	p, err := readProfiles(fs, stderr)
	if err != nil {
		return err
	}
	g := table.Gaps{Most: mostHoles, Again: func(first string) string { return again(fs.Args(), first) }}
	if *all {
		g.Most = 0
	}
	if *asJSON {
		return printJSON(stdout, g.List(p))
	}
	sources := sourcesOf(ctx, p, fs.Args())
	localize := func(pos *string) {
		if file, _, _ := cover.SplitPos(*pos); strings.Contains(file, "@") { // perhaps the server beside its harness
			*pos = shownPath(sources, file) + (*pos)[len(file):]
		}
	}
	for _, item := range p.Items {
		localize(&item.Pos)
	}
	for k := range p.Readings {
		localize(&p.Readings[k].Pos)
	}
	return g.Write(stdout, p)
}

func runCoverDiff(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	fs := newFlags("cover diff")
	asJSON := fs.Bool("json", false, "print a JSON object")
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	if fs.NArg() != 2 {
		return fmt.Errorf("ijongo cover diff: %s (name two: the one before and the one after)", plural.Of(fs.NArg(), "profile"))
	}
	sides, err := cover.ReadSides(fs.Args()...)
	if err != nil {
		return err
	}
	if *asJSON {
		return printJSON(stdout, table.NewChanges(sides[0].Profile, sides[1].Profile))
	}
	return table.Diff(stdout, sides[0].Profile, sides[1].Profile)
}

func runRank(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	fs := newFlags("cover rank")
	edges := fs.Bool("edges", false, "when ranking profiles, also count their code coverage")
	asJSON := fs.Bool("json", false, "print a JSON array")
	if err := parseFlags(fs, args); err != nil {
		return err
	}
	if err := profileArgs(fs); err != nil {
		return err
	}
	r := table.Ranking{What: "profile", Names: fs.Args()}
	var sets [][]int
	if fs.NArg() == 1 {
		if *edges {
			return errors.New("ijongo cover rank: -edges with one directory (for inputs, only bins are known)")
		}
		inputs, err := inputSets(fs.Arg(0))
		if err != nil {
			return err
		}
		r = table.Ranking{What: "input"}
		for _, in := range inputs {
			r.Names = append(r.Names, in.Name)
			sets = append(sets, in.Bins)
		}
	} else {
		sides, err := cover.ReadSides(fs.Args()...)
		if err != nil {
			return err
		}
		sets, _ = cover.Sets(*edges, sides...)
	}
	r.Picks = cover.Rank(sets)
	if *asJSON {
		return printJSON(stdout, r.List())
	}
	return r.Write(stdout)
}

// inputSets returns the wanted bins that each input of the campaign in dir covers.
func inputSets(dir string) ([]cover.Input, error) {
	if info, err := os.Stat(dir); err != nil {
		return nil, err
	} else if !info.IsDir() {
		return nil, fmt.Errorf("ijongo cover rank: one profile, %s (name several, or a campaign directory to rank its inputs)", dir)
	}
	homes, err := cover.Homes(dir)
	if err != nil {
		return nil, err
	}
	if len(homes) > 0 {
		return inputSetsOf(homes)
	}
	p, err := cover.Read(dir)
	if err != nil {
		return nil, err
	}
	return inputSetsIn(dir, p)
}

// inputSetsIn does so for the one campaign that keeps its profile, p, in dir.
func inputSetsIn(dir string, p *cover.Profile) ([]cover.Input, error) {
	path := cover.InputsIn(dir)
	manifest, inputs, err := cover.ReadInputs(path, p.Bins())
	if errors.Is(err, os.ErrNotExist) {
		return nil, fmt.Errorf("ijongo cover rank: %s has no %s (name a campaign directory, or several profiles)", dir, cover.InputsName)
	}
	if err != nil {
		return nil, err
	}
	if manifest != p.Manifest {
		return nil, fmt.Errorf("%s: belongs to manifest %s, and %s to %s (run the search again)", path, manifest, cover.FileName, p.Manifest)
	}
	return p.WantedOf(inputs), nil
}

// inputSetsOf does so for several campaigns in one directory, which may share inputs.
// Their bins can be compared only if they are of one program.
func inputSetsOf(homes []string) (all []cover.Input, err error) {
	there := make(map[string]bool)
	manifest := ""
	for _, home := range homes {
		p, err := cover.Read(cover.ProfileIn(home))
		if err != nil {
			return nil, err
		}
		if manifest != "" && p.Manifest != manifest {
			return nil, fmt.Errorf("ijongo cover rank: %s belongs to another program than %s (run its search again)", home, homes[0])
		}
		manifest = p.Manifest
		inputs, err := inputSetsIn(home, p)
		if err != nil {
			return nil, err
		}
		for _, in := range inputs {
			if !there[in.Name] {
				there[in.Name] = true
				all = append(all, in)
			}
		}
	}
	return all, nil
}
