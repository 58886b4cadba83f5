//go:build go1.27

package cluster

import (
	"math"
	"strconv"
	"strings"
	"testing"
)

func TestWrongOperationsAndSettings(t *testing.T) {
	do := func(Call) error { return nil }
	for want, describe := range map[string]func(c *Cluster){
		`operation "x": the name is taken`:   func(c *Cluster) { c.Operation("x", func(string) {}); c.Move("x", do) },
		`operation "x": its function is nil`: func(c *Cluster) { c.Move("x", nil) },
		`operation "": a name of 0 bytes`:    func(c *Cluster) { c.Move("", do) },
		`argument "k" has no values`:         func(c *Cluster) { c.Move("x", do, OneOf("k")) },
		`argument "n" has no values`:         func(c *Cluster) { c.Move("x", do, Between("n", 3, 1)) },
		`argument "k" (give each its own`:    func(c *Cluster) { c.Move("x", do, OneOf("k", "a"), OneOf("k", "b")) },
		`has a value of 600 bytes`:           func(c *Cluster) { c.Move("x", do, OneOf("k", strings.Repeat("v", 600))) },
		`no operation makes "table"`:         func(c *Cluster) { c.Move("x", do).Needs = "table" },
		`there is no server "z"`:             func(c *Cluster) { c.Move("x", do).Machines = []string{"z"} },
		`the weight -1`:                      func(c *Cluster) { c.Move("x", do).Weight = -1 },
		`setting "s" with 0 values`:          func(c *Cluster) { c.ChooseInt("s") },
		`setting "s" is declared twice`:      func(c *Cluster) { c.Choose("s", "a", "b"); c.Choose("s", "b", "a") },
		`with one=true: OneProcess is true`:  func(c *Cluster) { c.OneProcess = c.ChooseBool("one") },
		`the settings take 603 bytes`:        func(c *Cluster) { c.Choose("s", "", strings.Repeat("v", 600)) },
	} {
		whole := func(c *Cluster) { c.Machine("a", func() {}); describe(c) }
		c, err := described(whole)
		if err == nil {
			_, err = variantsOf(whole, c)
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestBetween(t *testing.T) {
	for _, test := range []struct {
		least, most int
		want        string
	}{
		{3, 3, "3"},
		{-1, 4, "-1 0 1 2 3 4"},
		{0, 100, "0 1 2 3 4 8 16 32 64 100"},
	} {
		if got := strings.Join(Between("n", test.least, test.most).Values, " "); got != test.want {
			t.Errorf("from %d to %d: %s", test.least, test.most, got)
		}
	}
	all := Between("n", math.MinInt, math.MaxInt)
	if n := len(all.Values); n > 70 || all.Values[n-1] != strconv.Itoa(math.MaxInt) || all.Check("17") != nil || all.Check("x") == nil {
		t.Errorf("all integers: %v", all.Values)
	}
}
