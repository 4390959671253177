package spec

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"interleave/sim/spec/quantity"
)

// A comma separates the values of a sweep, but users also write it as a thousands separator (1,000) or a decimal
// mark (0,8). Such text is always parsed as a sweep, and 1.000 always as the number one. This file detects input
// that may have been meant differently, and warns about it.

var (
	groupedRate = regexp.MustCompile(`^([1-9]\d{0,2}(?:,\d{3})+) ?[a-z]*/s$`)
	dottedGroup = regexp.MustCompile(`^[1-9]\d{0,2}\.\d{3}$`)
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
	if f.Kind == KindText && !f.byClass {
		return nil
	}
	return slices.DeleteFunc(quantity.Readings(text), func(reading string) bool {
		_, err := f.parseValues(reading)
		return err != nil
	})
}
