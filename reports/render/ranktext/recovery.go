package ranktext

import (
	"fmt"
	"slices"
	"strings"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// Recoveries says which variants recover from their faults, or returns nil if none has a verdict. The caveats have
// the details of those that do not.
func Recoveries(c *rank.Comparison) []string {
	var items []string
	var recovered, failed, total, collapsed int
	for i := range c.Configurations {
		conf := &c.Configurations[i]
		var names []string
		always := 0 // the variants that recover on no seed
		for _, v := range conf.Variants {
			if runs := runset.Unrecovered(v.Runs); runs != nil {
				names = append(names, prose.Quoted(v.PlainName)+someSeeds(len(runs), len(v.Runs)))
				if runs[0].RecoveryVerdict() == result.Collapsed {
					collapsed++
				}
				always += len(runs) / len(v.Runs)
			} else if !slices.ContainsFunc(v.Runs, func(r *result.Result) bool { return r.RecoveryVerdict() != result.Recovered }) {
				recovered++
			}
		}
		failed, total = failed+len(names), total+len(conf.Variants)
		if len(names) > 1 && always == len(conf.Variants) {
			names = []string{"any protocol"}
		}
		if names != nil {
			items = append(items, prose.JoinAnd(names)+scope(c, conf))
		}
	}
	switch {
	case recovered+failed == 0:
		return nil
	case recovered == total && slices.ContainsFunc(c.Results, runset.HasLastingLoss):
		return []string{"Throughput recovers, but not always in full."}
	case recovered == total:
		return []string{"Every run recovers."}
	case failed == 0, len(items) > prose.MaxListed:
		return []string{fmt.Sprintf("The runs show a recovery in %d of %d cases.", recovered, total)}
	}
	text := "There is no recovery under " + strings.Join(items, "; ")
	if collapsed == failed {
		text = "The system collapses under " + strings.Join(items, "; ")
	}
	if recovered > 0 && recovered+failed == total {
		return []string{text + "; the other cases recover."}
	}
	return []string{text + "."}
}

// someSeeds returns a text such as " (2 of 5 seeds)", or "" for all seeds.
func someSeeds(n, seeds int) string {
	if n == seeds {
		return ""
	}
	return fmt.Sprintf(" (%d of %d seeds)", n, seeds)
}
