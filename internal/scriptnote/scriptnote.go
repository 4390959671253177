// Package scriptnote writes and reads the note in which a result counts its failed SQL scripts.
// Stored results have the count in no other form.
package scriptnote

import (
	"fmt"
	"strconv"
	"strings"
)

const (
	one  = " script execution failed: "
	many = " script executions failed; first error: "
)

// Format returns the note for a positive number of failures.
func Format(failed int, firstError string) string {
	if failed == 1 {
		return "1" + one + firstError
	}
	return fmt.Sprint(failed, many, firstError)
}

// Parse finds the note among those of a result. Without one, no script failed.
func Parse(notes []string) (failed int, firstError string) {
	for _, note := range notes {
		for _, separator := range []string{one, many} {
			count, rest, found := strings.Cut(note, separator)
			if n, err := strconv.Atoi(count); found && err == nil {
				return n, rest
			}
		}
	}
	return 0, ""
}
