package cloud

import (
	"os"
	"strings"
	"testing"
)

func TestRoleKeepsOtherParameters(t *testing.T) {
	testExchanges(t, exchange{
		query: withRole + "&fips=true&dualstack=true&request_checksum_calculation=when_required",
		sts:   request{"RoleArn": testRole},
		put:   request{"url": "https://runs.s3-fips.dualstack.us-west-2.amazonaws.com/p/k", "X-Amz-Trailer": ""},
		get:   request{"X-Amz-Checksum-Mode": ""},
	})
}

func TestMaxAttempts(t *testing.T) {
	testAttempts(t, 2, "", "AWS_MAX_ATTEMPTS=2")
}

func TestErrorsSayWhatToWrite(t *testing.T) {
	startMock(t)
	wants := map[string]string{
		"s3://runs/hunter2%ff":              "not UTF-8 (write ",
		testStore + "endpoint=hunter2:9000": "endpoint (write https://HOST",
		testStore + "pathstyle=hunter2":     "use_path_style",
	}
	for _, name := range typedParameters {
		wants[testStore+name+"=hunter2"] = name + " (write "
	}
	for url, want := range wants {
		_, err := Open(t.Context(), url)
		if !mentions(err, want) || mentions(err, "hunter2") {
			t.Errorf("%s: %v; want %q, and no secret", url, err, want)
		}
	}
}

func TestParametersAreDocumented(t *testing.T) {
	const page = "../../../../../docs/reference/fleet.md"
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	for name := range new(parameters).setters() {
		if !strings.Contains(string(text), "`"+name+"`") {
			t.Errorf("%s lacks the parameter %s", page, name)
		}
	}
}
