package migrate

import "testing"

func TestStatsLine(t *testing.T) {
	for _, test := range []struct{ name, stored, want string }{
		{"current", `{"Progress":{"Cells":2,"Pairs":2},"Format":1}`, `{"Progress":{"Cells":2,"Pairs":2},"Format":1}`},
		{"cut off", `{"Progress":{"Ce`, `{"Progress":{"Ce`},
		{"a large seed", `{"Start":{"Seed":18446744073709551615}}`, `{"Start":{"Seed":18446744073709551615}}`},
		{"a yield", `{"Why":{"Yields":[{"Wobbles":3}]}}`, `{"Why":{"Yields":[{"Unstable":3,"Wobbles":3}]}}`},
		{
			"directory of version 1",
			`{"Progress":{"Cells":7,"Pairs":2,"Goals":9,"Wobbling":["a"],"Crowded":["b"],"Groups":[{"Goals":4}]}}`,
			`{"Progress":{"Cells":2,"Crowded":["b"],"Forgotten":["b"],"Goals":9,"Groups":[{"Goals":4,"Wanted":4}],` +
				`"Pairs":2,"Unstable":["a"],"Values":7,"Wanted":9,"Wobbling":["a"]}}`,
		},
	} {
		if got := string(StatsLine([]byte(test.stored))); got != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}
}
