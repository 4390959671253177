package spec

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A comma separates the values of a sweep, but people also write 1,000 and 0,8. The sweep stays
// the meaning; this file finds the other reading, for a warning.

var (
	digitGroups   = regexp.MustCompile(`^(\d+(?:,\d+)+)( ?[\pL%]*)$`)
	thousands     = regexp.MustCompile(`^[1-9]\d{0,2}(,\d{3})+$`)
	thousandsList = regexp.MustCompile(`^(\d{1,3},)*[1-9]\d?,\d{3}$`) // 500,1,500,2,000
	shortThousand = regexp.MustCompile(`\b([1-9]\d?),(\d{3})\b`)
	paddedGroup   = regexp.MustCompile(`,(0\d\d)\b`)
	decimalPairs  = regexp.MustCompile(`(\d+),(\d+)`)
)

// warnOfCommas notes the other readings of text, or adds them to err if text was refused.
func (s *Spec) warnOfCommas(f *Field, text string, values []string, err error) error {
	others := strings.Join(f.otherReadings(text), " or ")
	switch {
	case others == "":
	case err != nil:
		return fmt.Errorf("%w (a comma separates values: for %s, did you mean %s?)", err, text, others)
	default:
		s.note(fmt.Sprintf("%s: %s is read as %d values (%s), not as %s; a space after each comma confirms a sweep",
			f.Name, text, len(values), strings.Join(values, " and "), others))
	}
	return err
}

// otherReadings returns the valid values that text has if its commas group digits or mark decimals.
func (f *Field) otherReadings(text string) []string {
	if f.Kind == KindText || !strings.Contains(text, ",") {
		return nil
	}
	var readings [2][]string
	for part := range strings.SplitSeq(text, ", ") {
		grouped, decimal := commaReadings(part)
		readings[0], readings[1] = append(readings[0], grouped), append(readings[1], decimal)
	}
	var valid []string
	for _, parts := range readings {
		if reading := strings.Join(parts, ", "); reading != text {
			if _, err := f.valuesIn(reading); err == nil {
				valid = append(valid, reading)
			}
		}
	}
	return valid
}

// commaReadings returns text with its commas read as thousands separators and as decimal marks.
// Where a reading is implausible, as both are for 100,200,400, it returns text instead.
func commaReadings(text string) (grouped, decimal string) {
	m := digitGroups.FindStringSubmatch(text)
	if m == nil {
		return paddedGroup.ReplaceAllString(text, "$1"), text
	}
	digits, unit := m[1], m[2]
	groups := strings.Split(digits, ",")
	ascending := slices.IsSortedFunc(groups, func(a, b string) int {
		x, _ := strconv.Atoi(a)
		y, _ := strconv.Atoi(b)
		return x - y
	})
	grouped, decimal = paddedGroup.ReplaceAllString(text, "$1"), text
	if thousands.MatchString(digits) && (len(groups) == 2 || len(groups[0]) == 1 || grouped != text) {
		grouped = strings.Join(groups, "") + unit
	}
	if thousandsList.MatchString(digits) && !ascending && grouped != strings.Join(groups, "")+unit {
		grouped = shortThousand.ReplaceAllString(text, "$1$2")
	}
	if groups[0] == "0" && len(groups) == 2 {
		grouped = text
	}
	short := len(groups) == 2 && (len(groups[0]) == 1 && len(groups[1]) <= 3 || unit != "")
	if len(groups)%2 == 0 && (short || !ascending && len(groups[0]) <= 2) && !strings.Contains(digits, ",000") {
		decimal = decimalPairs.ReplaceAllString(text, "$1.$2")
	}
	return grouped, decimal
}
