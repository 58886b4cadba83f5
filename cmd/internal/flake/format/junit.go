package format

import (
	"encoding/xml"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/internal/gobuild/source"
)

type suites struct {
	XMLName xml.Name `xml:"testsuites"`
	Suites  []suite  `xml:"testsuite"`
}

type suite struct {
	Name     string     `xml:"name,attr"`
	Tests    int        `xml:"tests,attr"`
	Failures int        `xml:"failures,attr"`
	Errors   int        `xml:"errors,attr,omitempty"`
	Skipped  int        `xml:"skipped,attr"`
	Time     string     `xml:"time,attr"`
	Cases    []testcase `xml:"testcase"`

	wall time.Duration
}

type testcase struct {
	Class    string    `xml:"classname,attr"`
	Name     string    `xml:"name,attr"`
	Time     string    `xml:"time,attr"`
	Skipped  *struct{} `xml:"skipped"`
	Failures []failure `xml:"failure"`
	Error    *failure  `xml:"error"`
	Notes    string    `xml:"system-out,omitempty"`
}

type failure struct {
	Type    string `xml:"type,attr"`
	Message string `xml:"message,attr"`
	Text    string `xml:",chardata"`
}

func (all suites) write(w io.Writer) error {
	text, err := xml.MarshalIndent(all, "", "\t")
	if err != nil {
		return err
	}
	_, err = io.WriteString(w, xml.Header+source.Machine().Hide(string(text)))
	return err
}

// suiteOf returns the suite for the trials of one package.
func suiteOf(trials []*flake.Trial, again func(*flake.Flake) string) suite {
	s := suite{Name: trials[0].Binary.Package, Tests: len(trials)}
	for _, t := range trials {
		s.wall += t.Wall
		c := testcase{Class: s.Name, Name: t.Name, Time: seconds(t.Wall)}
		if t.Skipped {
			c.Skipped = new(struct{})
			s.Skipped++
		}
		if t.Untested {
			c.Error = &failure{Type: "UNTESTED", Message: neverRan}
			s.Errors++
		}
		for _, f := range t.Flakes {
			message, text := f.Failure.String(), strings.Join(explanation(f, again), "\n")
			if f.Name() != t.Name {
				message = f.Name() + ": " + message
			}
			if f.Note != "" {
				c.Notes += message + "\n" + text + "\n"
			} else {
				c.Failures = append(c.Failures, failure{string(f.Kind), message, text + "\n\n" + f.Log})
			}
		}
		if len(c.Failures) > 0 {
			s.Failures++
		}
		s.Cases = append(s.Cases, c)
	}
	s.Time = seconds(s.wall)
	return s
}

func seconds(d time.Duration) string { return fmt.Sprintf("%.3f", d.Seconds()) }
