package simulator

import (
	"fmt"
	"os"
	"time"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// Today returns the date at which new runs start: the next full hour. What has been made until
// now, such as a certificate or a file, is not of the future then, and a seed means the same for
// the rest of the hour even to a program that seeds its random numbers from the clock.
//
// If IJONGO_DATE has a date, Today returns that, so that a seed means the same on every day.
func Today() time.Time {
	if fixed, err := ParseDate(os.Getenv(abi.EnvDate)); err == nil {
		return fixed
	}
	return time.Now().UTC().Truncate(time.Hour).Add(time.Hour)
}

// ParseDate reads a start date as IJONGO_DATE has it: YYYY-MM-DD, which is midnight in UTC, or
// RFC 3339.
func ParseDate(s string) (time.Time, error) {
	ns, ok := abi.ParseDate(s)
	if !ok {
		return time.Time{}, fmt.Errorf("%q is no date (%s)", s, abi.DateForms)
	}
	return time.Unix(0, ns).UTC(), nil
}

// FormatDate returns the shortest text that ParseDate reads as t.
func FormatDate(t time.Time) string {
	if t = t.UTC(); t.Equal(t.Truncate(24 * time.Hour)) {
		return t.Format(time.DateOnly)
	}
	return t.Format(time.RFC3339Nano)
}
