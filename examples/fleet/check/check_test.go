// Package check validates the files in the directory above. It is a module of its own, so that
// Kubernetes and actionlint are no dependencies of ijongo.
package check

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rhysd/actionlint"
	batch "k8s.io/api/batch/v1"
	core "k8s.io/api/core/v1"
	"sigs.k8s.io/json"
	"sigs.k8s.io/yaml"
)

var workflows = []string{"harness.yml", "pull-request.yml", "nightly.yml"}

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func lint(t *testing.T, name, workflow string) []*actionlint.Error {
	t.Helper()
	linter, err := actionlint.NewLinter(io.Discard, new(actionlint.LinterOptions))
	if err != nil {
		t.Fatal(err)
	}
	found, err := linter.Lint(name, []byte(workflow), nil)
	if err != nil {
		t.Fatal(err)
	}
	return found
}

func TestWorkflows(t *testing.T) {
	for _, name := range workflows {
		workflow := read(t, name)
		for _, err := range lint(t, name, workflow) {
			t.Error(err)
		}
		if len(lint(t, name, strings.ReplaceAll(workflow, "${{ github.", "${{ github.x"))) == 0 {
			t.Errorf("%s: a misspelled expression passes", name)
		}
	}
}

// needs has the permissions that each action needs, if it stays within its own workflow run.
var needs = map[string]map[string]string{
	"actions/cache/restore":                 {},
	"actions/cache/save":                    {},
	"actions/checkout":                      {"contents": "read"},
	"actions/download-artifact":             {},
	"actions/setup-go":                      {},
	"actions/upload-artifact":               {},
	"aws-actions/configure-aws-credentials": {"id-token": "write"},
}

// excess returns an error unless each job of a workflow has exactly the permissions of its
// actions, and keeps the token from the code that it runs.
func excess(workflow string) (err error) {
	var w struct {
		Permissions map[string]string
		Jobs        map[string]struct {
			Permissions map[string]string
			Steps       []struct {
				Uses string
				With map[string]any
			}
		}
	}
	if err := yaml.Unmarshal([]byte(workflow), &w); err != nil {
		return err
	}
	if w.Permissions == nil || len(w.Permissions) > 0 {
		err = errors.New("the workflow lacks permissions: {}")
	}
	for name, job := range w.Jobs {
		want := make(map[string]string)
		for _, step := range job.Steps {
			action, _, _ := strings.Cut(step.Uses, "@")
			if action != "" && needs[action] == nil {
				err = errors.Join(err, fmt.Errorf("job %s: the needs of %s are unknown", name, action))
			}
			if action == "actions/checkout" && step.With["persist-credentials"] != false {
				err = errors.Join(err, fmt.Errorf("job %s leaves its token in the checkout", name))
			}
			maps.Copy(want, needs[action])
		}
		if !maps.Equal(job.Permissions, want) {
			err = errors.Join(err, fmt.Errorf("job %s has %v, and needs %v", name, job.Permissions, want))
		}
	}
	return err
}

func TestPermissions(t *testing.T) {
	for _, name := range workflows {
		workflow := read(t, name)
		if err := excess(workflow); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		for right, wrong := range map[string]string{
			"permissions: {}":            "permissions: {id-token: write}",
			"contents: read":             "contents: write",
			"persist-credentials: false": "persist-credentials: true",
		} {
			if excess(strings.Replace(workflow, right, wrong, 1)) == nil {
				t.Errorf("%s: %s passes", name, wrong)
			}
		}
	}
}

// decode is as strict as the API server: names are case-sensitive, and none is unknown or repeated.
func decode(manifest string) (job batch.Job, err error) {
	text, err := yaml.YAMLToJSONStrict([]byte(manifest))
	if err != nil {
		return job, err
	}
	strict, err := json.UnmarshalStrict(text, &job)
	return job, errors.Join(append(strict, err)...)
}

func TestJob(t *testing.T) {
	manifest := read(t, "kubernetes.yaml")
	if _, err := decode(strings.Replace(manifest, "workingDir", "workingdir", 1)); err == nil {
		t.Error("a misspelled field passes")
	}
	job, err := decode(manifest)
	if err != nil {
		t.Fatal(err)
	}
	spec, pod := job.Spec, job.Spec.Template.Spec
	count := core.EnvVar{Name: "IJONGO_SHARDS", Value: fmt.Sprint(*spec.Completions)}
	shard := pod.Containers[0]
	mounted := func(dir string) bool {
		return slices.ContainsFunc(shard.VolumeMounts, func(m core.VolumeMount) bool {
			return m.MountPath == dir && slices.ContainsFunc(pod.Volumes, func(v core.Volume) bool { return v.Name == m.Name })
		})
	}
	for want, ok := range map[string]bool{
		"an ordinary user":                    *pod.SecurityContext.RunAsNonRoot && !*shard.SecurityContext.AllowPrivilegeEscalation,
		"the usual /dev/shm":                  !mounted("/dev/shm"),
		"room for results and for large runs": mounted(shard.WorkingDir) && mounted("/tmp"),
		"a memory limit to keep within":       !shard.Resources.Limits.Memory().IsZero(),
		"a reaper of orphans":                 *pod.ShareProcessNamespace,
		"a Job of batch/v1":                   job.GroupVersionKind() == batch.SchemeGroupVersion.WithKind("Job"),
		"indexed completion":                  *spec.CompletionMode == batch.IndexedCompletion,
		"as many shards as completions":       slices.Contains(shard.Env, count),
		"one copy of a shard at a time":       *spec.PodReplacementPolicy == batch.Failed,
		"no restarts, for the failure policy": pod.RestartPolicy == core.RestartPolicyNever,
		"evictions ignored":                   spec.PodFailurePolicy.Rules[0].Action == batch.PodFailurePolicyActionIgnore,
		"no retry after a finding":            spec.PodFailurePolicy.Rules[1].Action == batch.PodFailurePolicyActionFailIndex && spec.BackoffLimitPerIndex != nil,
	} {
		if !ok {
			t.Error("want", want)
		}
	}
}
