package quantity

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
)

// maxListStep is the largest usual ratio of neighbours in a list. That of the digit groups in 25,600 is larger.
const maxListStep = 20

// LooksLikeList reports whether numbers with commas between them are far more likely a list, as 128,256 and 2,3 are, than
// one number, as 1,500 and 0,8 may be. unit is the text that follows the last one. The result only selects advice, and
// never decides how a value is read. REQUIRES: there are at least two numbers.
func LooksLikeList(numbers []string, unit string) bool {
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
