package runner

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/command/fuzzing"
	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// checkout is the source of all targets. A benchmark has no use for the progress of builds.
var checkout = target.Source{Logf: func(string, ...any) {}}

var nonWord = regexp.MustCompile(`[^\w.]+`)

// fileName makes one name of some words.
func fileName(words ...string) string {
	return strings.Trim(nonWord.ReplaceAllString(strings.Join(words, " "), "-"), "-")
}

// buildName returns the name of the job's build. Jobs with the same one have the same binary.
func (j *Job) buildName() string { return fileName(j.Subject.Build.Name, j.Subject.Test) }

// sidecars returns those that guide the job. The list is not nil, which would mean those in the directory.
func (j *Job) sidecars() (paths []string, err error) {
	b := &j.Subject.Build
	if paths = b.Sidecars; paths == nil {
		paths, err = buildid.Sidecars(b.Dir)
	}
	return append(append([]string{}, paths...), b.Further...), err
}

// search returns what ijongo fuzz makes of the job's flags, for a build in dir.
func (j *Job) search(ctx context.Context, dir string, sidecars []string) (*fuzzing.Search, error) {
	subject, s := &j.Subject, fuzzing.New(checkout)
	pkg, err := filepath.Abs(subject.Build.Dir)
	if err != nil {
		return nil, err
	}
	s.Spec.Package, s.Spec.Run, s.Spec.Dir = pkg, "^"+subject.Test+"$", dir
	info, c := &s.Spec.Info, &s.Config
	info.Annotations, info.Instrument, info.With = sidecars, strings.Join(subject.Build.Instrument, ","), subject.Build.With
	info.Set, info.Env, info.Date = subject.Settings, slices.Clone(subject.Env), abi.FixedDate
	c.Workers, c.KeepGoing, c.Unminimized, c.ConfirmOnce, c.Which = 1, true, true, true, subject.which()
	if err := errors.Join(j.Arm.apply(&s, subject), s.Check()); err != nil {
		return nil, err
	}
	return &s, s.Prepare(ctx)
}

// prepare builds the job's target below dir, unless it is up to date there, and sets Config and Setup.
// Until the caller closes the folder, no other command can replace the binary.
func (j *Job) prepare(ctx context.Context, dir string) (*folder.Folder, error) {
	left := filepath.Join(j.Subject.Build.Dir, "testdata", "fuzz", j.Subject.Test)
	if inputs, _ := os.ReadDir(left); len(inputs) > 0 { // without the directory there are none
		return nil, fmt.Errorf("%s has inputs, with which each campaign would begin (remove what ijongo fuzz has left there)", left)
	}
	sidecars, err := j.sidecars()
	if err != nil {
		return nil, err
	}
	stages, err := readStages(j.Subject.stageFiles()...)
	if err != nil {
		return nil, err
	}
	// The stages come last, so that the other annotations have the same IDs as without them.
	s, err := j.search(ctx, filepath.Join(dir, j.buildName()), append(sidecars, stages.files...))
	if err != nil {
		return nil, err
	}
	opened, err := s.Open(ctx)
	if err != nil {
		return nil, err
	}
	folder := opened.Config.Folder
	j.Config = opened.Config
	j.Config.Folder = nil
	if err := errors.Join(stages.checkBuild(opened.Binary.Manifest, sidecars), j.identify()); err != nil {
		return nil, errors.Join(err, folder.Close())
	}
	return folder, nil
}

// identify sets Setup. The binary has the search, and Code also stands for the programs of a cluster.
func (j *Job) identify() error {
	binary, err := os.ReadFile(j.Config.Target.Binary)
	subject, arm := j.Subject, j.Arm
	subject.Control, subject.Specialized, subject.Shared, subject.Aimed, arm.About = nil, nil, nil, nil, "" // they change no run
	j.Setup = fmt.Sprintf("%.6x", sha256.Sum256(fmt.Append(binary, j.Config.Code, subject, arm)))
	return err
}
