package units

import "strconv"

// Plural writes a count with its noun: "1 run", "2 runs".
func Plural(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return strconv.Itoa(n) + " " + noun
}

// Quantity is Plural with grouped digits, and with both forms of the noun given: "1,200 requests".
func Quantity(n uint64, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return Count(n) + " " + many
}
