package timeline

import (
	"testing"

	"interleave/reports"
)

func TestFocusPrefersSteadyState(t *testing.T) {
	scene := func(slower float64, unsteady bool) reports.Scene {
		return reports.Scene{Entries: []reports.Entry{
			{Throughput: reports.Interval{Mean: 100}, Unsteady: unsteady},
			{Throughput: reports.Interval{Mean: slower}, Unsteady: unsteady},
		}}
	}
	all := []reports.Scene{scene(50, true), scene(1, true), scene(90, false), scene(80, false)}
	for i := range all {
		if focus(&reports.Overview{Scenes: all[:i+1]}) != &all[i] {
			t.Errorf("scene %d is not preferred to the earlier ones", i)
		}
	}
}
