package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

func runReplay(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	flags := flag.NewFlagSet("replay", flag.ContinueOnError)
	n := flags.Int("n", 1, "run it `N` times and print how often it fails, and whether all runs are the same")
	diff := flags.Bool("diff", false, "run it twice and print where the runs diverge (simulated clusters only)")
	var v variant
	v.flags(flags)
	flags.BoolVar(&v.whole, "all", false, "print all of a long timeline (simulated clusters only)")
	seeds := flags.Int("seeds", 0, "before a scenario passes, try `N` other seeds (default 20 to 100, by how often it failed before)")
	rate := flags.Bool("rate", false, "only count with how many other seeds a scenario fails, for its line \"fails\"")
	run := flags.String("run", "", "if FILE is a package's directory, show a run without faults of the cluster that matches `REGEXP`")
	quiet := flags.Bool("q", false, "print only the verdict, without the timeline")
	stop := stopFlags(flags)
	timeout := timeoutFlag(flags)
	file, err := oneFile(flags, argv, stdout)
	if err != nil {
		return err
	}
	if *n < 1 {
		return fmt.Errorf("ijongo replay: -n %d (at least 1)", *n)
	}
	if *seeds < 0 {
		return fmt.Errorf("ijongo replay: -seeds %d (at least 1)", *seeds)
	}
	if *diff && *rate {
		return errors.New("ijongo replay: -diff and -rate (write one of them)")
	}
	if err := checkStop(flags, stop); err != nil {
		return err
	}
	s, err := openReplay(ctx, file, *run, v, *timeout, stderr)
	if err != nil {
		return err
	}
	defer s.runner.Fresh()
	if stop.Machine != "" {
		return s.debug(ctx, *stop, stdout)
	}
	if *diff {
		return s.diff(ctx, stdout)
	}
	if *rate {
		return s.rate(ctx, *seeds, stdout)
	}
	if s.written && *n == 1 {
		return s.judge(ctx, *seeds, !*quiet, stdout)
	}
	o, err := campaign.Replay(ctx, s.runner, s.input, s.desc)
	if err != nil {
		return err
	}
	if o.Fault == wire.OK && (s.written || *n == 1 && s.stored()) {
		return s.judgeBytes(ctx, *seeds, len(v.aims)+len(v.with) > 0, !*quiet, stdout)
	}
	if len(o.Timeline) == 0 && strings.Count(o.Text, "\n") < 2 {
		s.target.Logf("nothing to show of the run (annotate the code, or call ijon.Logf of %s in the fuzz function)", module.Runtime)
	}
	if *quiet {
		o.Timeline = nil
	}
	if *n == 1 {
		return s.print(o, "", stdout)
	}
	all, err := campaign.Repeat(ctx, s.runner, s.input, o.Key, *n, true)
	if err != nil {
		return err
	}
	if o.Fault == wire.OK && all.Hits > 0 {
		o = all.First
	}
	return s.print(o, repeated(all, *n), stdout)
}

// repeated says how often a run fails, and whether it always goes the same way.
func repeated(all campaign.Repeated, n int) string {
	text := fmt.Sprintf("fails in %d of %d runs", all.Hits, n)
	switch all.Timelines {
	case 0:
	case 1:
		text += ", with the same timeline in all"
	default:
		text += fmt.Sprintf(", with %d different timelines", all.Timelines)
	}
	return text + "\n"
}

// print prints the timeline, the outcome and what else there is to say.
func (s *schedule) print(o wire.Outcome, more string, stdout io.Writer) error {
	var b bytes.Buffer
	for _, line := range o.Timeline {
		fmt.Fprintln(&b, line)
	}
	if o.Fault == wire.OK {
		fmt.Fprintf(&b, "ok: %s does not fail%s\n", s.target.Name, anyMore(s.failure))
	} else {
		fmt.Fprintf(&b, "--- FAIL: %s: %s\n%s\n", s.target.Name, quote.Line(o.Key), indent(o.Text))
	}
	b.WriteString(more)
	if _, err := b.WriteTo(stdout); err != nil {
		return err
	}
	if o.Fault == wire.OK {
		return nil
	}
	return errFound
}

func anyMore(failure bool) string {
	if failure {
		return " any more"
	}
	return ""
}

// timeoutFlag is the flag -timeout of commands that run inputs alone.
func timeoutFlag(flags *flag.FlagSet) *time.Duration {
	return flags.Duration("timeout", 0, "report a run that takes longer than `D` as a hang (default twice the limit of the campaign)")
}

// oneFile parses the flags of a command with one argument.
func oneFile(flags *flag.FlagSet, argv []string, stdout io.Writer) (string, error) {
	if err := parseFlags(flags, argv, "[flags] FILE", stdout); err != nil {
		return "", err
	}
	if flags.NArg() != 1 {
		return "", fmt.Errorf("ijongo %s: %d files (name one input of a campaign, or one file in testdata/fuzz)", flags.Name(), flags.NArg())
	}
	return flags.Arg(0), nil
}
