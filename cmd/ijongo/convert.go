package main

import (
	"context"
	"fmt"
	"io"

	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/internal/base/owned"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func runConvert(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	arg, flags := newInputArg("convert", stderr)
	arg.searchFlags()
	out := flags.String("o", "", "write the scenario to `FILE` instead of standard output")
	if err := arg.parse(argv); err != nil {
		return err
	}
	in, err := arg.open(ctx)
	if err != nil {
		return err
	}
	defer in.Close()
	if !in.Engine.HasScenarios() || in.Kind == stored.Scenario {
		return fmt.Errorf("ijongo convert: %s is not a byte input of a cluster or of nodes (name an input of a harness that calls cluster.Fuzz or nodes.Fuzz)", flags.Arg(0))
	}
	converted, o, err := in.Convert(ctx, in.Flat.Data)
	if err != nil {
		return err
	}
	if o.Ending == wire.OK {
		logTo(stderr, "the input does not fail")
	}
	text := scenario.FileText(converted.Format())
	if *out != "" {
		return writeOutput(*out, owned.Editable, text, stdout)
	}
	_, err = stdout.Write(text)
	return err
}
