package simulator

import (
	"testing"
	"time"
)

// FuzzParseDate compares the parser that the runtime uses with package time.
func FuzzParseDate(f *testing.F) {
	for _, s := range []string{
		"2026-12-17", "1971-01-01", "2099-12-31", "2000-02-29", "2028-03-01", "2027-07-31", "2027-08-31", "2027-11-30",
		"2030-01-31T12:34:56Z", "2030-01-31T12:34:56.5+05:30", "2030-01-31T23:59:59.1234567891-08:00",
		"", "today", "1970-12-31", "2100-01-01", "2027-02-29", "2027-09-31", "2027-13-01", "2027-1-1", "2027-01-01 ",
		"2030-01-31T12:34:56", "2030-01-31T24:00:00Z", "2030-01-31T12:34Z", "2030-01-31T12:34:56.Z", "2030-01-31T12:34:56Z0",
	} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		want, err := time.Parse(time.DateOnly, s)
		if err != nil {
			want, err = time.Parse(time.RFC3339, s)
		}
		valid := err == nil && 1971 <= want.Year() && want.Year() <= 2099
		got, err := ParseDate(s)
		if err != nil {
			// Package time also accepts some forms that RFC 3339 lacks.
			if _, offset := want.Zone(); valid && max(offset, -offset) < 86400 && (s == want.Format(time.DateOnly) || s == want.Format(time.RFC3339Nano)) {
				t.Fatal(err)
			}
			return
		}
		if !valid || !got.Equal(want) {
			t.Fatalf("ParseDate(%q) = %v; package time has %v, valid: %v", s, got, want, valid)
		}
		if again, err := ParseDate(FormatDate(got)); got.Year() == want.Year() && (err != nil || !again.Equal(got)) {
			t.Errorf("%v is written as %s, which is %v, %v", got, FormatDate(got), again, err)
		}
	})
}

func TestToday(t *testing.T) {
	before, today := time.Now(), Today()
	if !today.After(before) || time.Until(today) > time.Hour || today.Minute() != 0 {
		t.Errorf("Today is %v at %v", today, before)
	}
}
