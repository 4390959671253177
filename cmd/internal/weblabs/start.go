package weblabs

import (
	"context"
	"fmt"
	"slices"

	"interleave/cmd/internal/webtext"
	"interleave/course/labs"
	"interleave/course/labs/labreport"
	"interleave/reports/render/label"
	"interleave/sim/spec"
)

// topics lists the built-in labs in the order of a course.
var topics = []struct {
	title string
	labs  []string
}{
	{"Isolation levels", []string{"anomalies", "lost-update", "phantom", "write-skew"}},
	{"Locking and recoverability", []string{"early-release", "lock-queue", "granularity", "sqlite-modes", "cascading-abort"}},
	{"Deadlocks", []string{"two-transfers", "conversion-deadlock", "ordered-batches", "deadlock-prevention"}},
	{"Timestamp ordering, OCC and MVCC", []string{"late-operations", "long-transactions"}},
	{"Application races and retries", []string{"last-seat", "one-in-stock", "version-column", "job-queue", "idempotency-key", "side-effects"}},
	{"Atomicity and recovery", []string{"crash", "durability", "invariant", "savepoints"}},
	{"Replication and distributed commit", []string{"partition", "commit-wait", "dead-coordinator"}},
}

// StartData is what the view shows before the simulator has loaded.
type StartData struct {
	Labs []Lab `json:"labs"` // those of one topic are adjacent
}

// Lab is a lab before it has run.
type Lab struct {
	Name     string   `json:"name"`
	Topic    string   `json:"topic"`
	Question string   `json:"question"`
	Setup    string   `json:"setup"`
	Answers  []string `json:"answers"`
	// System names the protocol, if all cases step through the same one.
	System string `json:"system"`
	Cases  []Case `json:"cases"`
	// FirstCase is the index of the first case that the question is about.
	FirstCase int    `json:"firstCase"`
	Command   string `json:"command"`
	// Obstacle says why the lab cannot run in a browser. It is empty if it can.
	Obstacle string `json:"obstacle"`
}

// Case is one case of a lab under one variant.
type Case struct {
	labreport.Case
	// Configuration names the protocol and the parameters that the lab sets.
	Configuration string `json:"configuration"`
	// Link opens SQL sessions or a schedule in the Schedule view, and a fault in the Cluster view. It is set once the
	// lab has run.
	Link     string `json:"link"`
	LinkText string `json:"linkText"`
}

// Start computes the StartData, when the site is built.
func Start(context.Context) (*StartData, error) {
	start := &StartData{}
	for _, topic := range topics {
		for _, name := range topic.labs {
			l, err := labs.Open(name)
			if err != nil {
				return nil, err
			}
			lab, err := describe(l, topic.title)
			if err != nil {
				return nil, err
			}
			start.Labs = append(start.Labs, lab)
		}
	}
	return start, nil
}

func describe(l *labs.Lab, topic string) (Lab, error) {
	inputs, err := l.Inputs()
	if err != nil {
		return Lab{}, err
	}
	lab := Lab{
		Name: l.Name, Topic: topic, Question: l.Predict.Question, Setup: l.Predict.Setup,
		Cases: describeCases(inputs), Command: "simulate lab " + l.Name, Obstacle: obstacle(inputs),
		FirstCase: slices.IndexFunc(inputs, func(c labreport.Case) bool { return c.Asked }),
	}
	for _, answer := range l.Predict.Answers {
		lab.Answers = append(lab.Answers, answer.Text)
	}
	// A simulation combines the protocol with a cluster that the real system may not have.
	protocol := inputs[0].Protocol
	if !slices.ContainsFunc(inputs, func(c labreport.Case) bool { return c.Protocol != protocol || c.Kind == labreport.Simulation }) {
		lab.System = "simulated " + label.ProtocolName(protocol)
	}
	return lab, nil
}

func describeCases(all []labreport.Case) []Case {
	cases := make([]Case, len(all))
	for i := range all {
		cases[i] = Case{Case: all[i], Configuration: "Protocol: " + label.ProtocolName(all[i].Protocol)}
		for _, p := range all[i].Params {
			cases[i].Configuration += ", " + p.Name + " = " + p.Value
		}
		cases[i].Settings = readableSettings(&all[i])
	}
	return cases
}

// readableSettings returns a case's settings as the forms name them, except for those that only name one of its scripts.
func readableSettings(c *labreport.Case) []labreport.Setting {
	var all []labreport.Setting
	for _, s := range c.Settings {
		if !slices.ContainsFunc(c.Scripts, func(script labreport.Script) bool { return script.Name == s.Value }) {
			all = append(all, labreport.Setting{Name: webtext.SettingLabel(s.Name), Value: webtext.SettingValue(s.Name, s.Value), Shared: s.Shared})
		}
	}
	return all
}

// obstacle says why the cases cannot run in a browser, or returns "". The only thing that a browser lacks is a file
// system: a lab's own files are embedded.
func obstacle(cases []labreport.Case) string {
	fields := spec.Fields()
	for i := range cases {
		for _, s := range cases[i].Settings {
			if slices.ContainsFunc(fields, func(f spec.Field) bool { return f.Name == s.Name && f.Outside }) {
				return fmt.Sprintf("This lab cannot run in a browser, because its setting “%s” needs a file system. Use the command below.", s.Name)
			}
		}
	}
	return ""
}
