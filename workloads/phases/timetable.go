package phases

import "time"

// Timetable has the settings of a run over time. R is spec.Run, which is in a higher layer.
type Timetable[R any] struct {
	Periods []Period[R] // nil if the run has no phases
	// Start is the run as it is assembled: with the settings of its first phase, and the clients of the phase that has the most.
	Start R
}

// Period is one phase of a Timetable.
type Period[R any] struct {
	Name     string
	From, To time.Duration     // since the clients started
	Settings map[string]string // those that it gives; nil if none
	Run      R                 // with those settings and no phases; it lacks the weights
	Weights  []Weight
}

// Measured names the phases that do not end within the warm-up.
func (t Timetable[R]) Measured(warmup time.Duration) (names []string) {
	for i := range t.Periods {
		if p := &t.Periods[i]; p.To > warmup {
			names = append(names, p.Name)
		}
	}
	return names
}
