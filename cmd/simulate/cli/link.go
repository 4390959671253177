package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"interleave/cmd/live"
	"interleave/internal/base/input"
	"interleave/reports"
	"interleave/sim/spec"
)

// follow lays the settings of the link under those of the flags.
func (s *specFlags) follow(all *spec.Spec) error {
	link, err := live.ParseLink(s.link)
	if err != nil {
		return err
	}
	linked, err := link.Spec()
	if err != nil {
		return err
	}
	if len(s.set) > 0 || s.defaults != "" {
		// These are other runs, which may still solve the exercise of the link.
		link = live.Link{Task: link.Task}
	}
	s.shared, s.notes = link, linked.Notes()
	return all.Load("link", []byte(linked.YAML()))
}

func addPrintLink(c *cobra.Command) *string {
	address := c.Flags().String("print-link", "", "print a web UI link to the runs instead of their results; the link points to simulate serve, or to the base URL given as --print-link=URL")
	c.Flags().Lookup("print-link").NoOptDefVal = "http://" + pageAddress + "/"
	return address
}

// checkPrintLink refuses the flags whose effect a link cannot carry.
func checkPrintLink(c *cobra.Command) error {
	for _, name := range []string{"until", "cures", "follow", "part", "print-spec"} {
		if f := c.Flags().Lookup(name); f.Changed && f.Value.String() != "false" {
			return badf("print-link: cannot be used with --%s, which a link cannot express: want only one of them", name)
		}
	}
	return nil
}

// tellLink prints the link that was asked for, and reports whether one was. Of a link that
// was followed it says whether these are its runs, and whether they solve its exercise.
func (a *app) tellLink(o *outputFlags, results []*reports.Result) bool {
	if o.linkAt != "" {
		fmt.Fprintln(a.out, o.linkAt+"#"+o.shared.Ran(results).String())
		return true
	}
	switch o.shared.Verdict(results) {
	case live.Unknown:
	case live.Same:
		fmt.Fprintln(a.err, "simulate: note: results match the link (identical events)")
	case live.OtherVersion:
		fmt.Fprintf(a.err, "simulate: note: results differ from the link, which is from version %q; this is %s\n", o.shared.Version, version())
	case live.Different:
		fmt.Fprintln(a.err, "simulate: note: results differ from the link: it was edited, or is from another build of this version")
		a.code = exitFailed
	}
	if asked := o.shared.Judge(o.spec, results); asked != nil {
		a.tellExercise(asked, results)
	}
	return false
}

// tellExercise says whether an exercise is solved, and why.
func (a *app) tellExercise(e *live.Exercise, results []*reports.Result) {
	verdict := "solved"
	if !e.Solved {
		verdict = "not solved"
		a.code = exitFailed
	}
	fmt.Fprintf(a.err, "simulate: note: exercise %s: %s\n", e.Code, verdict)
	for i, r := range results {
		reaches := "reaches"
		if !e.Reached[i] {
			reaches = "misses"
		}
		fmt.Fprintf(a.err, "  %s %s the goal %s\n", r.Setting("protocol"), reaches, input.Printable(e.Goal))
	}
	kept := true
	for _, f := range e.Fixed {
		if f.Changed {
			kept = false
			fmt.Fprintf(a.err, "  %s is fixed at %s, but was changed to %s\n", f.Name, input.Printable(f.Value), input.Printable(f.Now))
		}
	}
	if kept {
		fmt.Fprintln(a.err, "  all fixed settings are unchanged")
	}
}
