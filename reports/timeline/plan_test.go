package timeline

import (
	"testing"

	"interleave/reports/render/overview"
	"interleave/reports/result"
)

func TestFocusPrefersSteadyState(t *testing.T) {
	scene := func(slower float64, unsteady bool) overview.Scene {
		return overview.Scene{Entries: []overview.Entry{
			{Throughput: result.Interval{Mean: 100}, Unsteady: unsteady},
			{Throughput: result.Interval{Mean: slower}, Unsteady: unsteady},
		}}
	}
	all := []overview.Scene{scene(50, true), scene(1, true), scene(90, false), scene(80, false)}
	for i := range all {
		if focus(&overview.Overview{Scenes: all[:i+1]}) != &all[i] {
			t.Errorf("scene %d is not preferred to the earlier ones", i)
		}
	}
}
