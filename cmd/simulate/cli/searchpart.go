package cli

import (
	"fmt"
	"io"

	"interleave/experiments/search"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/reportjson"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/pool"
)

// partReport is the output of one part of a search. It has none of the fields of the search's report, so that no
// program can mistake it for one.
type partReport struct {
	FormatVersion int         `json:"format_version"`
	Version       string      `json:"version"`
	Part          search.Part `json:"part"`
	Search        string      `json:"search"`
	RunCount      int         `json:"run_count"`
	Failed        []string    `json:"failed"` // the command of each run that failed a check
}

// executePart executes the runs of --part, and reports how many there were. It calls done before it prints.
func (cmd *searchCommand) executePart(p *searchPlan, execute search.Executor, done func()) error {
	r := partReport{FormatVersion: 1, Version: sim.Version, Part: cmd.part.part(), Search: p.kind.Name, Failed: []string{}}
	err := p.runPart(func(stage string, jobs []pool.Job) ([]*reports.Result, error) {
		results, err := execute(stage, jobs)
		if err != nil {
			return nil, err
		}
		r.RunCount += len(jobs)
		for i, result := range results {
			if pool.FailedCheck(result) {
				r.Failed = append(r.Failed, pool.FailureCommand(jobs[i].Spec, result))
			}
		}
		return results, nil
	}, r.Part)
	if done(); err != nil {
		return err
	}
	if len(r.Failed) > 0 {
		cmd.env.fail()
	}
	if cmd.format == formatJSON {
		return resultsWriteError(cmd.env.printJSON(func(w io.Writer) error { return reportjson.Write(w, r) }))
	}
	what := plural(r.RunCount, "run") + " stored in " + input.Printable(cmd.out) + "."
	if r.RunCount == 0 {
		what = "The other parts have all the runs."
	}
	cmd.env.show(partHeading(r.Part, what))
	if len(r.Failed) > 0 {
		var text layout.Text
		text.Wrap(styler.Bad("FAILED")+"  ", plural(len(r.Failed), "run")+" failed a check, such as:")
		cmd.env.show(fmt.Sprintf("%s%s\n", text.String(), cmd.env.program.invocation.Command(r.Failed[0])))
	}
	return nil
}
