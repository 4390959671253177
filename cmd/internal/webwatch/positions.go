package webwatch

import (
	"strconv"

	"interleave/cmd/internal/weblink"
)

// sliderSteps is the number of steps of the contention slider, each of which adds 0.1 to the skew.
const sliderSteps = 13

// A Position is the default comparison at one position of the slider. It is computed when the site is built, because a
// run under high contention needs many requests to reach steady state, which takes a browser several seconds.
type Position struct {
	Link string `json:"link"`
	File string `json:"file"` // its Comparison, as a path in the site
}

// Positions returns all positions of the slider.
func Positions() (all []Position) {
	fields, _ := weblink.Parse(weblink.DefaultWatch) // It is a valid constant.
	for step := range sliderSteps + 1 {
		theta := strconv.FormatFloat(float64(step)/10, 'f', -1, 64)
		for i := range fields {
			if fields[i].Name == "theta" {
				fields[i].Value = theta
			}
		}
		all = append(all, Position{Link: weblink.Format(fields), File: "watch/contention-" + theta + ".json"})
	}
	return all
}
