package spec

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/quantity"
)

// A comma separates the values of a sweep, but users also write it as a thousands separator (1,000) or a decimal
// mark (0,8). Such text is always parsed as a sweep, and 1.000 always as the number one. This file detects input
// that may have been meant differently, and warns about it.

var (
	digitGroups   = regexp.MustCompile(`^(\d+(?:,\d+)+)( ?[\pL%]*)$`)
	thousands     = regexp.MustCompile(`^[1-9]\d{0,2}(,\d{3})+$`)
	groupedRate   = regexp.MustCompile(`^([1-9]\d{0,2}(?:,\d{3})+) ?[a-z]*/s$`)
	thousandsList = regexp.MustCompile(`^(\d{1,3},)*[1-9]\d?,\d{3}$`) // 500,1,500,2,000
	shortThousand = regexp.MustCompile(`\b([1-9]\d?),(\d{3})\b`)
	paddedGroup   = regexp.MustCompile(`,(0\d\d)\b`)
	dottedGroup   = regexp.MustCompile(`^[1-9]\d{0,2}\.\d{3}$`)
	decimalPairs  = regexp.MustCompile(`(\d+),(\d+)`)
)

// warnOfCommas adds a note if the commas in text could be thousands separators or decimal marks. values and err
// are the result of parsing text. If err is not nil, the hint is appended to the returned error instead.
func (n *notes) warnOfCommas(f *Field, text string, values []string, err error) error {
	// A rate that is copied from a table, such as 2,310/s, must not become a sweep.
	if m := groupedRate.FindStringSubmatch(text); m != nil && f.Kind != KindBytes && f.printedUnits() != nil && err == nil {
		return fmt.Errorf("%s: %q is not allowed, because a comma separates values: want %s, or a list without the unit",
			f.Name, text, strings.ReplaceAll(m[1], ",", ""))
	}
	readings := f.otherReadings(text)
	others := strings.Join(readings, " or ")
	switch {
	case others == "":
	case err != nil:
		return fmt.Errorf("%w (a comma separates values: for %s, did you mean %s?)", err, text, others)
	default:
		n.readings = append(n.readings, quantity.Ambiguity{Text: text, Others: readings})
		n.addAmbiguous(f, fmt.Sprintf("%s is read as %d values (%s), not as %s", text, len(values), strings.Join(values, " and "), others))
	}
	return err
}

// warnOfDots adds a note for values such as 1.500, which is fifteen hundred in some locales. It skips integer
// settings, which reject such values. It also skips settings whose values are small: those with a maximum below
// 1000, and unbounded ones such as theta.
func (n *notes) warnOfDots(f *Field, text string) {
	if f.Kind != KindNumber || f.Max < 1000 || math.IsInf(f.Max, 1) {
		return
	}
	for v := range strings.SplitSeq(text, ",") {
		if v = strings.TrimSpace(v); dottedGroup.MatchString(v) {
			n.add(fmt.Sprintf("%s: %s is read as a decimal number, not as %s", f.Name, v, strings.Replace(v, ".", "", 1)))
		}
	}
}

// warnOfClassSweep warns if classes that were probably meant as one mix are run separately.
func (n *notes) warnOfClassSweep(values []string) {
	names := map[string]bool{}
	for _, v := range values {
		name, _, _ := strings.Cut(v, ":")
		if names[name] || strings.Contains(v, ";") {
			return
		}
		names[name] = true
	}
	if len(values) > 1 {
		n.add(fmt.Sprintf("classes: the %d values are a sweep, with one class in each run; to mix the classes, join them with semicolons", len(values)))
	}
}

// otherReadings returns the valid interpretations of text in which its commas are thousands separators
// or decimal marks.
func (f *Field) otherReadings(text string) []string {
	if f.Kind == KindText && !f.byClass || !strings.Contains(text, ",") {
		return nil
	}
	if m := digitGroups.FindStringSubmatch(text); m != nil && quantity.LooksLikeList(strings.Split(m[1], ","), m[2]) {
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
			if _, err := f.parseValues(reading); err == nil {
				valid = append(valid, reading)
			}
		}
	}
	return valid
}

// commaReadings returns two rewrites of text: grouped treats its commas as thousands separators, and decimal
// treats them as decimal marks. Where an interpretation is implausible, as both are for 100,200,400, the
// corresponding result is text unchanged.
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
