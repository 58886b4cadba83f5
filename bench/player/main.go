// Player builds a cluster and plays scenarios, for bench cost. That copies it into the source of each
// commit that it compares, so it may use only what all of them export.
//
//	player build PACKAGE DIR              build in DIR, unless that is up to date, and print the binary's path
//	player play BINARY PACKAGE TEST <IN   play a JSON array of scenarios, and print an array of their wire.Outcome
//
// One worker plays all scenarios, without a timeline.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

func main() {
	if err := run(context.Background(), os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "player:", err)
		os.Exit(2)
	}
}

func run(ctx context.Context, args []string) error {
	switch {
	case len(args) == 3 && args[0] == "build":
		return buildIn(ctx, args[1], args[2])
	case len(args) == 4 && args[0] == "play":
		return play(ctx, campaign.Target{Binary: args[1], Dir: args[2], Name: args[3]})
	}
	return errors.New("usage: player build PACKAGE DIR, or player play BINARY PACKAGE TEST")
}

func buildIn(ctx context.Context, pkg, dir string) error {
	p, err := build.Find(ctx, pkg)
	if err != nil {
		return err
	}
	b, err := build.Build(ctx, p, build.Options{}, dir, func(string, ...any) {})
	if err != nil {
		return err
	}
	_, err = fmt.Print(b.Path)
	return err
}

func play(ctx context.Context, t campaign.Target) error {
	var scenarios []string
	if err := json.NewDecoder(os.Stdin).Decode(&scenarios); err != nil {
		return err
	}
	r := campaign.NewRunner(t, 0)
	defer r.Fresh()
	var outcomes []wire.Outcome
	for _, s := range scenarios {
		o, err := r.Run(ctx, []byte(s), false)
		if err != nil {
			return err
		}
		if o.Played == nil || o.Played.Refused != nil {
			return fmt.Errorf("%sis not played: %s", s, o.Text)
		}
		outcomes = append(outcomes, o)
	}
	return json.NewEncoder(os.Stdout).Encode(outcomes)
}
