package webwatch

import (
	"strconv"

	"interleave/cmd/internal/weblink"
)

// sliderSteps is the number of steps of the contention slider, each of which adds 0.1 to the skew.
const sliderSteps = 13

// Precomputed is a comparison that the static site has as a file. A run under high contention needs many requests to
// reach steady state, which takes a browser several seconds.
type Precomputed struct {
	Link string `json:"link"`
	File string `json:"file"` // its Comparison, as a path in the site
}

// AllPrecomputed returns the comparisons of the slider and of the tour.
func AllPrecomputed() []Precomputed {
	all := sliderPositions()
	for i, q := range tour() {
		number := strconv.Itoa(i + 1)
		all = append(all, Precomputed{Link: q.Link + "&tour=" + number, File: "watch/tour-" + number + ".json"})
	}
	return all
}

// sliderPositions returns the default comparison at each position of the slider.
func sliderPositions() (all []Precomputed) {
	fields, _ := weblink.Parse(weblink.DefaultWatch) // It is a valid constant.
	for step := range sliderSteps + 1 {
		theta := strconv.FormatFloat(float64(step)/10, 'f', -1, 64)
		for i := range fields {
			if fields[i].Name == "theta" {
				fields[i].Value = theta
			}
		}
		all = append(all, Precomputed{Link: weblink.Format(fields), File: "watch/contention-" + theta + ".json"})
	}
	return all
}
