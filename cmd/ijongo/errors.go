package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

const (
	maxErrors    = 10   // that are printed, as by the compiler
	maxErrorSize = 1000 // bytes of one, which may quote a line of a file that is not text
)

// message returns the text of an error, with at most maxErrors of a list in it.
func message(err error) string {
	if list, ok := errors.AsType[annot.Errors](err); ok {
		return strings.Replace(err.Error(), list.Error(), abridge(list), 1)
	}
	return err.Error()
}

// plainMistake reduces an error that is due to a mistake in the harness to that mistake.
func plainMistake(err error) error {
	if e, ok := errors.AsType[*crash.Error](crash.Explain(err)); ok && e.Lack == crash.Harness {
		return errors.New(e.Detail)
	}
	return err
}

// hostLack returns a plain message for an error that is due to a lack of the host's resources
// and does not say so. Otherwise it returns nil.
func hostLack(err error) error {
	cause := crash.Explain(err)
	if errors.As(err, new(*process.TargetError)) { // it quotes the code under test
		cause = crash.Behind(err.Error())
	}
	e, ok := errors.AsType[*crash.Error](cause)
	if !ok {
		return nil
	}
	if plain := (&crash.Error{Lack: e.Lack}); !strings.Contains(err.Error(), plain.Error()) {
		return plain
	}
	return nil
}

// abridge formats the first errors of a list and counts the rest. Warnings
// never take the place of an error.
func abridge(list annot.Errors) string {
	list = slices.Clone(list)
	list.Sort()
	var fatal, warnings annot.Errors
	for _, e := range list {
		if e.Warning {
			warnings = append(warnings, e)
		} else {
			fatal = append(fatal, e)
		}
	}
	shown := append(fatal, warnings...)[:min(len(list), maxErrors)]
	var lines []string
	for _, e := range list {
		if slices.Contains(shown, e) {
			lines = append(lines, clip(e.Error()))
		}
	}
	errs := max(len(fatal)-maxErrors, 0)
	if errs > 0 {
		lines = append(lines, "and "+plural.Of(errs, "more error"))
	}
	if n := len(list) - len(shown) - errs; n > 0 {
		lines = append(lines, "and "+plural.Of(n, "more warning"))
	}
	return strings.Join(lines, "\n")
}

// clip cuts the middle out of a long message, which keeps its hint.
func clip(s string) string {
	if len(s) <= maxErrorSize {
		return s
	}
	return strings.ToValidUTF8(s[:maxErrorSize/2]+"…"+s[len(s)-maxErrorSize/2:], "")
}

// allErrors is the flag -e, which lifts the limit of maxErrors.
type allErrors bool

func (all *allErrors) flag(fs *flag.FlagSet) {
	fs.BoolVar((*bool)(all), "e", false, fmt.Sprintf("report all errors, not only the first %d", maxErrors))
}

// wrap returns err in a form that message does not abridge, if all is set.
func (all allErrors) wrap(err error) error {
	if bool(all) && errors.As(err, new(annot.Errors)) {
		return errors.New(err.Error())
	}
	return err
}

// print prints errors that do not end the command.
func (all allErrors) print(w io.Writer, list annot.Errors) {
	if len(list) > 0 {
		fmt.Fprintln(w, shortPaths(message(all.wrap(list))))
	}
}

// printWarnings is print for a command without -e.
func printWarnings(w io.Writer, list annot.Errors) { allErrors(false).print(w, list) }
