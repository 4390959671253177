package verdicts

import (
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"slices"
	"strings"
	"sync"
	"text/tabwriter"
	"time"

	"interleave/reports/analysis/stats"
)

// kind is a kind of case with a known answer.
type kind struct {
	title string
	// aims has the greatest percentage of the cases that may get each wrong verdict. A kind whose truth is too uncertain
	// has none, and is only counted.
	aims map[verdict]int
}

var (
	beyondBound     = &kind{"truth 25% beyond the bound", map[verdict]int{passed: 1}}
	withinBound     = &kind{"truth within half of the bound", map[verdict]int{failed: 1, inconclusive: 5}}
	comparedLoss    = &kind{"loss of 20%, compare", map[verdict]int{passed: 0}}
	nightlyLoss     = &kind{"loss of 20%, nightly", map[verdict]int{passed: 0}}
	otherSeeds      = &kind{"other seeds, five a side", map[verdict]int{failed: 1, inconclusive: 2}}
	identicalRuns   = &kind{"identical runs", map[verdict]int{failed: 0, inconclusive: 0}}
	uncertainBeyond = &kind{title: "uncertain: beyond the bound"}
	uncertainWithin = &kind{title: "uncertain: within the bound"}
	uncertainLoss   = &kind{title: "uncertain: loss of 20%"}

	kinds = []*kind{beyondBound, withinBound, comparedLoss, nightlyLoss, otherSeeds, identicalRuns, uncertainBeyond, uncertainWithin, uncertainLoss}
)

// The aims for the CPU time of --require, as multiples of that of the reference.
const medianAim, ninetiethAim = 1.1, 5

// score counts verdicts, and at once prints each that is wrong or cannot be judged. Its methods may be called concurrently.
type score struct {
	out *log.Logger

	mu     sync.Mutex
	counts map[*kind]map[verdict]int
	ratios []float64                  // the CPU time of each timed command, relative to the reference
	cpu    map[string][]time.Duration // the CPU time of each command, by step
	errors int                        // the commands whose judgement ended early
}

func newScore(out io.Writer) *score {
	s := &score{out: log.New(out, "", 0), counts: map[*kind]map[verdict]int{}, cpu: map[string][]time.Duration{}}
	for _, k := range kinds {
		s.counts[k] = map[verdict]int{}
	}
	return s
}

// add counts a verdict on a command. The description says how to repeat it.
func (s *score) add(number int, k *kind, v verdict, description string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.counts[k][v]++
	if _, wrong := k.aims[v]; wrong {
		s.out.Printf("%d:   WRONG (%v; %s): %s", number, v, k.title, description)
	} else if k.aims == nil {
		s.out.Printf("%d:   not judged (%v; %s): %s", number, v, k.title, description)
	}
}

func (s *score) addRatio(number int, ratio float64, c command) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.ratios = append(s.ratios, ratio)
	if ratio > ninetiethAim {
		s.out.Printf("%d:   SLOW (%.1f times): %s", number, ratio, c)
	}
}

func (s *score) addCPU(step string, cpu time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cpu[step] = append(s.cpu[step], cpu)
}

func (s *score) addError(number int, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.errors++
	s.out.Printf("%d:   ERROR: %v", number, err)
}

// conclude prints the counts, once all have been added. It returns an error that names each missed aim.
func (s *score) conclude() error {
	var missed []error
	table := tabwriter.NewWriter(s.out.Writer(), 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "\ncase\tall\tpassed\tfailed\tinconclusive")
	for _, k := range kinds {
		counts := s.counts[k]
		all := counts[passed] + counts[failed] + counts[inconclusive]
		if all == 0 {
			continue
		}
		cells := []string{k.title, fmt.Sprint(all)}
		for _, v := range []verdict{passed, failed, inconclusive} {
			cell := fmt.Sprint(counts[v])
			if aim, wrong := k.aims[v]; wrong {
				cell += fmt.Sprintf(" (%.1f%%, aim %d%%)", 100*stats.Ratio(counts[v], all), aim)
				if 100*counts[v] > aim*all {
					missed = append(missed, fmt.Errorf("missed aim: %s: %d of %d %v", k.title, counts[v], all, v))
				}
			}
			cells = append(cells, cell)
		}
		fmt.Fprintln(table, strings.Join(cells, "\t"))
	}

	fmt.Fprintln(table, "\nCPU time\tcommands\ttotal\tlongest")
	for _, step := range slices.Sorted(maps.Keys(s.cpu)) {
		var total time.Duration
		for _, cpu := range s.cpu[step] {
			total += cpu
		}
		fmt.Fprintf(table, "%s\t%d\t%.0f s\t%.1f s\n", step, len(s.cpu[step]), total.Seconds(), slices.Max(s.cpu[step]).Seconds())
	}

	if n := len(s.ratios); n > 0 {
		slices.Sort(s.ratios)
		median, ninetieth := stats.Median(s.ratios), s.ratios[(9*n-1)/10]
		ratios := fmt.Sprintf("CPU time of --require against the reference: median %.2f (aim %v), 90th percentile %.2f (aim %v)",
			median, medianAim, ninetieth, ninetiethAim)
		fmt.Fprintln(table, "\n"+ratios)
		if median > medianAim || ninetieth > ninetiethAim {
			missed = append(missed, errors.New("missed aim: "+ratios))
		}
	}
	if s.errors > 0 {
		missed = append(missed, fmt.Errorf("commands that could not be judged completely: %d", s.errors))
	}
	return errors.Join(append(missed, table.Flush())...)
}
