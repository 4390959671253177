package senstext

import (
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/finding"
	"interleave/reports/render/findings"
	"interleave/reports/render/label"
)

// caveatsOf words the caveats of questions, except for those that their tables state.
func caveatsOf(questions []sensreport.Question, detail Detail) (critical, warnings []string) {
	var async []string
	// A sentence describes the first of equally serious cases, and a reversal is what a reader will quote.
	var ofReversals, others finding.Caveats
	for _, q := range questions {
		all := q.Caveats.Without(finding.Unstable, finding.NoPeak)
		for _, row := range q.Ranking {
			if row.Weaker {
				all = all.Without(finding.Weaker)
			}
			if row.Asynchronous {
				all, async = all.Without(finding.Async), []string{label.AsyncNote}
			}
		}
		for _, c := range all {
			at := slices.IndexFunc(q.Alternatives, func(a sensreport.Alternative) bool { return a.Flags == c.Scope })
			reverses := at >= 0 && q.Alternatives[at].Status == sensreport.Reverses
			if at >= 0 {
				c.Scope = detail.Wording.Render(message.Restore(c.Scope, q.Alternatives[at].FlagsMessage))
			}
			if len(questions) > 1 {
				c.Scope = strings.TrimSuffix(q.Scenario+", "+c.Scope, ", ")
			}
			if reverses {
				ofReversals = append(ofReversals, c)
			} else {
				others = append(others, c)
			}
		}
	}
	critical, warnings = findings.Writer{Wording: detail.Wording}.OfCaveats(slices.Concat(ofReversals, others)).Sentences(finding.Warning)
	return critical, append(warnings, async...)
}
