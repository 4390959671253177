package quantity

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
)

// A comma separates the values of a list, but users also write it as a thousands separator (1,000) or a decimal mark (0,8).
// This file guesses which they meant. A guess only selects advice, and never decides how a value is read.

var (
	digitGroups    = regexp.MustCompile(`^(\d+(?:,\d+)+)( ?[\pL%]*)$`)
	embeddedGroups = regexp.MustCompile(`\d+(?:,\d+)+ ?[\pL%]*`)
	embeddedList   = regexp.MustCompile(`^(.*?)([\d.]+(?:,[\d.]+)+)(.*)$`)
	thousands      = regexp.MustCompile(`^[1-9]\d{0,2}(,\d{3})+$`)
	thousandsList  = regexp.MustCompile(`^(\d{1,3},)*[1-9]\d?,\d{3}$`) // 500,1,500,2,000
	shortThousand  = regexp.MustCompile(`\b([1-9]\d?),(\d{3})\b`)
	paddedGroup    = regexp.MustCompile(`,(0\d\d)\b`)
	decimalPairs   = regexp.MustCompile(`(\d+),(\d+)`)
)

// Readings returns the plausible rewrites of a list in which commas are thousands separators or decimal marks. The
// caller must check that they are valid.
func Readings(text string) []string {
	if m := digitGroups.FindStringSubmatch(text); m != nil && looksLikeList(strings.Split(m[1], ","), m[2]) {
		return nil
	}
	return rewrite(text, strings.Split(text, ", "))
}

// Repairs is like Readings for a value that was refused. It also rewrites the numbers within longer text, such as the
// range 0..1,2:0,3, which would give false warnings of accepted values.
func Repairs(text string) []string {
	if m := embeddedList.FindStringSubmatch(text); m != nil && !strings.HasPrefix(m[2], "0,") && looksLikeList(strings.Split(m[2], ","), m[3]) {
		return nil
	}
	return rewrite(text, embeddedGroups.FindAllString(text, -1))
}

// rewrite applies each of the two commaReadings to the parts of text, which are in order. It omits results equal to text.
func rewrite(text string, parts []string) []string {
	grouped, decimal, rest := "", "", text
	for _, part := range parts {
		var before string
		before, rest, _ = strings.Cut(rest, part)
		g, d := commaReadings(part)
		grouped += before + g
		decimal += before + d
	}
	return slices.DeleteFunc([]string{grouped + rest, decimal + rest}, func(reading string) bool { return reading == text })
}

// Distribute returns a whole value for each number of a list whose numbers share the text around them, such as 10ms and
// 20ms for 10,20ms. It returns nil if there is no such list. hasPrefix says that text precedes the numbers.
func Distribute(text string) (values []string, hasPrefix bool) {
	m := embeddedList.FindStringSubmatch(text)
	if m == nil || strings.HasPrefix(m[2], "0,") {
		return nil, false
	}
	before, numbers, after := m[1], strings.Split(m[2], ","), m[3]
	if grouped, _ := commaReadings(m[2]); grouped != m[2] && !looksLikeList(numbers, after) {
		return nil, false
	}
	for _, n := range numbers {
		values = append(values, before+n+after)
	}
	return values, before != ""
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

// maxListStep is the largest usual ratio of neighbours in a list. That of the digit groups in 25,600 is larger.
const maxListStep = 20

// looksLikeList reports whether numbers with commas between them are far more likely a list, as 128,256 and 2,3 are, than
// one number, as 1,500 and 0,8 may be. unit is the text that follows the last one.
// REQUIRES: there are at least two numbers.
func looksLikeList(numbers []string, unit string) bool {
	var sizes []float64
	for _, text := range numbers {
		x, err := strconv.ParseFloat(text, 64)
		isPadded := len(text) > 1 && text[0] == '0' && text[1] != '.'
		if err != nil || isPadded || slices.Contains(sizes, x) {
			return false
		}
		sizes = append(sizes, x)
	}
	last := numbers[len(numbers)-1]
	if scaled, err := strconv.ParseFloat(input.Number(last+unit), 64); err == nil {
		sizes[len(sizes)-1] = scaled
	}
	joined, _ := strconv.ParseFloat(strings.Join(numbers, ""), 64)
	switch {
	case len(numbers) == 2 && sizes[0] == 0: // A fraction seldom ends in 0, except as in 0,80.
		return last == "1" || strings.HasSuffix(last, "0") && (unit != "" || len(last) > 2)
	case len(numbers) == 2 && last == "5": // a half
		return false
	case len(last) == 3 && arePowers(2, joined): // 65,536
		return false
	case arePowers(2, sizes...), arePowers(10, sizes...), len(numbers) > 2 && slices.IsSorted(sizes):
		return true
	}
	for i, x := range sizes[1:] {
		if max(x, sizes[i]) > maxListStep*min(x, sizes[i]) {
			return false
		}
	}
	return true
}

func arePowers(base float64, numbers ...float64) bool {
	return !slices.ContainsFunc(numbers, func(x float64) bool {
		power := 1.0
		for power < x {
			power *= base
		}
		return power != x
	})
}
