package fake

import (
	"fmt"
	"strings"

	"interleave/reports/result"
)

// Phased returns a run with a phase of one second for each throughput, named p1, p2 and so on. Each throughput is known to
// ±1%, and its time series has two steps.
func Phased(protocol string, seed int, throughputs ...float64) *result.Result {
	var phases []result.Phase
	var texts []string
	var sum float64
	for i, x := range throughputs {
		name, half := fmt.Sprint("p", i+1), uint64(x/2)
		phases = append(phases, result.Phase{
			Class: result.Class{Name: name, Committed: 2 * half}, FromNS: int64(i) * 1e9, ToNS: int64(i+1) * 1e9, WindowNS: 1e9,
			Throughput: result.Interval{Mean: x, Half: x / 100},
			OverTime:   result.OverTime{StepNS: 5e8, Commits: []uint64{half, half}, Aborts: []uint64{0, half}, LatencyNS: []int64{1e6, 2e6}},
		})
		texts, sum = append(texts, name+":1s"), sum+x
	}
	mean := sum / float64(len(phases))
	r := Point(protocol, fmt.Sprintf(`"phases":%q`, strings.Join(texts, ";")), seed, mean, mean/100)
	r.Phases = phases
	return r
}
