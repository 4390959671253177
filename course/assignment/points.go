package assignment

import (
	"math"
	"slices"

	"interleave/experiments/prototest"
)

// The parts among which the points are divided.
const (
	partProperties = "properties"
	partSchedules  = "schedules"
	partGoal       = "goal"
)

const defaultPoints = 100

type points struct {
	total   float64            // the parts share it equally, unless ofParts is set
	ofParts map[string]float64 // by name
}

func (a *Assignment) partNames() []string {
	all := []string{partProperties}
	if a.Cases != nil {
		all = append(all, partSchedules)
	}
	if a.HasRuns() {
		all = append(all, partGoal)
	}
	return all
}

func (a *Assignment) pointsOf(part string) float64 {
	if a.points.ofParts != nil {
		return a.points.ofParts[part]
	}
	return a.points.total / float64(len(a.partNames()))
}

// Item passes or fails as a whole. The properties are one item, because a protocol is not partly correct.
type Item struct {
	Name    string
	Title   string // may be ""
	Worth   float64
	Passed  bool
	Results []prototest.Result

	earned float64
}

// Points returns those that the item has earned.
func (i Item) Points() float64 { return i.earned }

// Items divides the results of a test. An item that was not tested has no results, and has not passed.
func (a *Assignment) Items(results []prototest.Result) []Item {
	items := []Item{{Name: partProperties, Worth: a.pointsOf(partProperties)}}
	for i, c := range a.Cases {
		items = append(items, Item{Name: caseName(i), Title: c.Title, Worth: a.pointsOf(partSchedules) / float64(len(a.Cases))})
	}
	if a.HasRuns() {
		items = append(items, Item{Name: propertyGoal, Worth: a.pointsOf(partGoal)})
	}
	for _, r := range results {
		at := max(0, slices.IndexFunc(items, func(i Item) bool { return i.Name == r.Name }))
		if r.Name == propertyRun { // As one of the properties, it could take points from a student who has mended a schedule.
			at = len(items) - 1
		}
		items[at].Results = append(items[at].Results, r)
	}
	for i := range items {
		has := func(s prototest.Status) bool {
			return slices.ContainsFunc(items[i].Results, func(r prototest.Result) bool { return r.Status == s })
		}
		items[i].Passed = has(prototest.Passed) && !has(prototest.Failed)
	}
	a.credit(items)
	return items
}

// Rounded returns points as they are shown.
func Rounded(points float64) float64 { return math.Round(points*100) / 100 }

// Score returns the points that the items have earned, and those that they are worth.
func Score(items []Item) (earned, worth float64) {
	for _, i := range items {
		earned, worth = earned+i.Points(), worth+i.Worth
	}
	return Rounded(earned), Rounded(worth)
}
