package caveat

import (
	"slices"
	"strings"

	"interleave/reports/finding"
	"interleave/reports/result/note"
)

// minLatchWait is the total wait for latches, as a share of the window, from which it can explain a lead. Waits cannot
// prolong a run by more than their sum, whereas their share of latency understates those of the holder of a hot lock.
const minLatchWait = 0.01

// OfLatches returns a caveat if a side behind the leader waits for latches, and takes them in steps where the leader
// does not.
func OfLatches(leader Side, behind []Side) finding.Caveats {
	own := leader.Runs[0]
	for _, rival := range behind {
		r := rival.Runs[0]
		waits := float64(r.Resources.LatchWaitNS)/float64(r.WindowNS) >= minLatchWait
		if !waits || own.Setting("latch") != r.Setting("latch") { // The comparison shows a difference in the setting itself.
			continue
		}
		saved := slices.DeleteFunc(slices.Clone(r.Resources.LatchedSteps), func(step string) bool {
			return slices.Contains(own.Resources.LatchedSteps, step)
		})
		if len(saved) > 0 {
			return finding.Caveats{{Kind: finding.FewerLatches, Side: leader.Name, Rival: rival.Name, Detail: strings.Join(saved, ","), Advice: note.Changes{}.Set("latch", "0s")}}
		}
	}
	return nil
}
