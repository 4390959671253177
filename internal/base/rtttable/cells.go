package rtttable

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/sheet"
)

var (
	milliseconds = []string{"ms", "msec", "msecs", "millisecond", "milliseconds"}
	timeUnits    = slices.Concat(milliseconds, []string{"s", "sec", "secs", "seconds", "us", "µs", "μs", "usec", "microseconds", "ns"})

	// otherMeasure matches a number with a unit that is not one of time.
	otherMeasure = lazyregexp.New(`(?i)^[\d.,]+ ?([kmg](bps|bit|bit/s|b/s)|km|%|hops?)$`)
)

// cutUnit splits a unit of time from the end of a cell. The unit is in lower case, or empty.
func cutUnit(cell string) (number, unit string) {
	number = strings.TrimRightFunc(cell, unicode.IsLetter)
	if number == "" || number == cell {
		return cell, ""
	}
	if unit = strings.ToLower(cell[len(number):]); !slices.Contains(timeUnits, unit) {
		return cell, ""
	}
	return strings.TrimRight(number, " "), unit
}

func withoutUnit(cell string) string {
	number, _ := cutUnit(cell)
	return number
}

// isNumeric reports whether a cell is a number, with any decimal mark and thousands separator. An IP
// address or a date such as 31.01.2024 is not.
func isNumeric(cell string) bool {
	const digits = "0123456789"
	number := strings.TrimLeft(withoutUnit(cell), "+-")
	if i := strings.IndexAny(number, "eE"); i >= 0 {
		if exponent := strings.TrimLeft(number[i+1:], "+-"); exponent == "" || strings.Trim(exponent, digits) != "" {
			return false
		}
		number = number[:i]
	}
	return strings.Trim(number, digits+".,") == "" && strings.ContainsAny(number, digits) && strings.Count(number, ".") < 2
}

// isMeasure reports whether a cell is a number, with any known unit.
func isMeasure(cell string) bool { return isNumeric(cell) || otherMeasure().MatchString(cell) }

// magnitude returns the number in a cell, for comparisons. It takes a comma for a decimal mark.
func magnitude(cell string) (ms float64, ok bool) {
	ms, err := strconv.ParseFloat(strings.Replace(withoutUnit(cell), ",", ".", 1), 64)
	return ms, err == nil && ms >= 0 && isNumeric(cell)
}

func isZero(cell string) bool {
	mantissa, _, _ := strings.Cut(strings.ToLower(withoutUnit(cell)), "e")
	return strings.Trim(mantissa, "0.,") == "" && isNumeric(cell)
}

// isText reports whether a cell could be a name. That includes x and NA, which are blanks among values.
func isText(cell string) bool {
	return !isNumeric(cell) && (!sheet.IsBlank(cell) || strings.EqualFold(cell, "x") || strings.EqualFold(cell, "na"))
}

// With more digits before the separator, the number would be out of range.
var maybeThousands = lazyregexp.New(`^[1-9][.,]\d{3}$`)

// numberFormat is how a table writes numbers.
type numberFormat struct {
	mark    string // the decimal mark
	certain bool
}

// numberFormat returns the mark that most cells unmistakably have. Without such cells, only the
// separator can tell whether 1.234 and 1,234 are about one or about a thousand.
func (t *table) numberFormat() numberFormat {
	points, commas, unclear := 0, 0, ""
	for _, v := range t.values {
		switch cell := withoutUnit(v.text); {
		case !isNumeric(cell):
		case maybeThousands().MatchString(cell):
			unclear = cell[1:2]
		case strings.Contains(cell, "."):
			points++
		case strings.Contains(cell, ","):
			commas++
		}
	}
	if commas > points {
		return numberFormat{",", true}
	}
	if points > 0 {
		return numberFormat{".", true}
	}
	mark := cmp.Or(unclear, ".")
	return numberFormat{mark, mark == "." && t.separator == ',' || mark == "," && t.separator == ';'}
}

// plain returns a cell with a decimal point and no unit. An error is a predicate of the cell.
func (f numberFormat) plain(cell string) (string, error) {
	switch number, unit := cutUnit(cell); {
	case isNumeric(number) && unit != "" && !slices.Contains(milliseconds, unit) || otherMeasure().MatchString(cell):
		return "", errors.New("has another unit: want all round-trip times in milliseconds")
	case isNumeric(number) && strings.Contains(number, strings.Trim(".,", f.mark)):
		return "", fmt.Errorf("is ambiguous, since the decimal mark of this file is %q: want no other mark and no thousands separator", f.mark)
	case !f.certain && maybeThousands().MatchString(number):
		return "", errors.New("is ambiguous: want no thousands separator, or a fourth decimal place")
	default:
		return strings.Replace(number, f.mark, ".", 1), nil
	}
}
