package labs

import (
	"cmp"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"interleave/course/labs/labreport"
	"interleave/course/sessions"
	"interleave/internal/base/layout"
	"interleave/sim/stepwise"
	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto/schedule"
)

// Inputs returns what each case runs in each column, in the order of Play. It runs nothing.
func (l *Lab) Inputs() ([]labreport.Case, error) {
	var all []labreport.Case
	for c, column := range l.variants() {
		in := labreport.Case{Name: c.Name, Variant: column.Name, Protocol: c.protocol(column), Params: sorted(c.params(column))}
		in.Asked = l.Predict.hasCondition(func(test condition) bool { return test.reads(title(c.Name, column.Name)) })
		var err error
		switch {
		case c.Steps != "":
			err = l.describeSessions(&in, c)
		case c.Schedule != "":
			err = describeSchedule(&in, c)
		default:
			l.describeSimulation(&in, c)
		}
		if err != nil {
			return nil, l.errorIn(c, err)
		}
		all = append(all, in)
	}
	return all, nil
}

// Traces is like Inputs, but has the steps as they ran, with their results. all is the result of Play.
func (l *Lab) Traces(all []Outcome) ([]labreport.Case, error) {
	cases, err := l.Inputs()
	for i := range cases {
		switch c, r := &cases[i], all[i].result; {
		case r.sessions != nil:
			c.Steps, c.Summary = sessionSteps(r.sessions, c.Sessions), "Final state of "+strings.Join(r.sessions.FinalState(), "; ")
		case r.schedule != nil:
			c.Steps = scheduleSteps(r.schedule, c.Sessions)
		case r.run != nil:
			c.Summary = runCounts(r.run)
		}
	}
	return cases, err
}

func sorted(settings map[string]string) []labreport.Setting {
	var all []labreport.Setting
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		all = append(all, labreport.Setting{Name: name, Value: settings[name]})
	}
	return all
}

func (l *Lab) describeSessions(in *labreport.Case, c *Case) error {
	s, source, err := l.script(c)
	if err != nil {
		return err
	}
	in.Kind, in.Source = labreport.Sessions, source
	for _, statement := range s.Setup {
		in.Setup = append(in.Setup, strings.TrimSpace(statement.Text))
	}
	for _, session := range s.Sessions {
		in.Sessions = append(in.Sessions, session.Name)
	}
	slices.Sort(in.Sessions)
	if len(s.Orders) != 1 {
		return nil
	}
	for _, i := range s.Orders[0] {
		session := slices.Index(in.Sessions, s.Sessions[s.Steps[i].Session].Name)
		for _, statement := range s.Steps[i].Text {
			in.Steps = append(in.Steps, labreport.Step{Session: session, Text: oneLine(statement.Text)})
		}
	}
	return nil
}

func describeSchedule(in *labreport.Case, c *Case) error {
	s, err := schedule.Parse(c.Schedule)
	if err != nil {
		return err
	}
	in.Kind, in.Source = labreport.Schedule, c.Schedule
	txns := s.Txns()
	for _, txn := range txns {
		in.Sessions = append(in.Sessions, txn.String())
	}
	for _, op := range s.Ops {
		in.Steps = append(in.Steps, labreport.Step{Session: slices.Index(txns, op.Txn), Text: trace.OpOf(op).Short})
	}
	return nil
}

func (l *Lab) describeSimulation(in *labreport.Case, c *Case) {
	settings := l.settings(c)
	in.Kind, in.Settings = labreport.Simulation, sorted(settings)
	for i := range in.Settings {
		_, own := c.Run[in.Settings[i].Name]
		in.Settings[i].Shared = !own
	}
	in.Scripts = slices.Concat(l.scripts(settings["sql"]), l.scripts(settings["schema"]))
}

// scripts reads the files that a value of the setting sql or schema names. A built-in script has no file.
func (l *Lab) scripts(value string) []labreport.Script {
	var all []labreport.Script
	for script := range strings.SplitSeq(value, "+") {
		name, _, _ := strings.Cut(script, "@")
		if text, err := fs.ReadFile(l.files, name); err == nil {
			all = append(all, labreport.Script{Name: name, Text: string(text)})
		}
	}
	return all
}

func sessionSteps(r *sessions.Result, names []string) []labreport.Step {
	var steps []labreport.Step
	for i := range r.Trace {
		s := &r.Trace[i]
		step := labreport.Step{Session: slices.Index(names, r.SessionNames[s.Txn]), Text: oneLine(s.Op.Text), Result: tracefmt.Statement(s, r.SessionNames)}
		switch s.Decision {
		case trace.Blocked:
			step.Tone = labreport.Waits
		case trace.Failed:
			step.Tone = labreport.Bad
		case trace.Committed:
			step.Tone, step.Result = labreport.Good, "committed"
		default:
		}
		if s.Resumed {
			step.Text, step.Result = "(wait ends)", cmp.Or(step.Result, "ok")
		}
		steps = append(steps, step)
	}
	return steps
}

func scheduleSteps(r *stepwise.Result, names []string) []labreport.Step {
	var steps []labreport.Step
	for i := range r.Trace {
		s := &r.Trace[i]
		step := labreport.Step{Session: slices.Index(names, s.Txn.String()), Text: s.Op.Short, Result: tracefmt.Simulated(s, layout.Styler{})}
		switch {
		case s.Decision == trace.Begun && s.Number == 0:
			continue // The schedule has no such operation.
		case s.Decision == trace.Blocked && !s.Reason.OnlyWounds():
			step.Tone = labreport.Waits
		case s.Decision == trace.Aborted:
			step.Tone = labreport.Bad
		case s.Decision == trace.Committed:
			step.Tone = labreport.Good
		}
		steps = append(steps, step)
	}
	return steps
}
