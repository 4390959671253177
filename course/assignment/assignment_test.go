package assignment

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/experiments/prototest"
	"interleave/sim"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/schedule"
)

func parse(t *testing.T, text string) *Assignment {
	t.Helper()
	a, err := Source{Name: "a.yaml", Text: []byte(text)}.Parse()
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// The outcomes are those that the textbooks give for these protocols.
func TestExpectations(t *testing.T) {
	const conflict, deadlock, late = "b1 b2 w2(x) w1(x) c1 c2", "w1(x) w2(y) w1(y) w2(x) c1 c2", "x=1; b1 b2 r1(x) w2(x=5) c2 r1(x) c1"
	for _, c := range []struct{ protocol, schedule, expect, failure string }{
		{"2pl-woundwait", conflict, "T2 aborts, T1 commits", ""},
		{"2pl-woundwait", conflict, "T1 does not wait; nobody waits.", ""},
		{"2pl-woundwait", conflict, "T1 waits", "T1 does not wait: want T1 waits"},
		{"2pl-woundwait", conflict, "nobody aborts", "T2 aborts (wounded): want T2 does not abort"},
		{"2pl-waitdie", conflict, "t1 Waits and T1 and T2 commit", ""},
		{"2pl-waitdie", conflict, "T2 aborts, T1 commits", "T2 commits: want T2 aborts"},
		{"2pl-waitdie", conflict, "T1 or T2 aborts", "T1 commits and T2 commits: want T1 aborts or T2 aborts"},
		{"2pl-waitdie", "0s: b1 b2 w2(x) w1(x) c2 c1", "T1 waits", ""},
		{"2pl", deadlock, "T1 or T2 aborts, and T1 or T2 commits, T1 waits", ""},
		{"2pl", deadlock, "T2 never waits", ""},
		{"2pl-nowait", conflict, "either T1 waits or dies, T2 commits", ""},
		{"2pl-waitdie", conflict, "T1 blocks and then commits, both commit, no one is aborted", ""},
		{"2pl-nowait", conflict, "T1 waits", "T1 aborts (no-wait) without waiting: want T1 waits"},
		{"2pl-nowait", conflict, "T1 does not wait", ""},
		{"2pl-nowait", conflict, "all commit", "T1 aborts (no-wait): want T1 commits"},
		{"2pl-nowait", "w1(x) r2(x)", "T2 reads x from T1", "T2 does not get to read x: want T2 reads x from T1"},
		{"2pl", "w1(x) a1 r2(x)", "T1 aborts, T2 reads the initial x, nobody aborts", ""},
		{"2pl", "w1(b) c1 r2[a..c] r2(c)", "T2 reads b from T1", ""},
		{"2pl", "w1(x) r1(x)", "T1 reads x from T1", ""},
		{"mvto", late, "T1 reads the initial x, T1 reads x = 1", ""},
		{"rc", late, "T1 reads x from T2, T1 reads x=5", ""},
		{"rc", late, "T1 reads the initial x", "T1 reads x from T2: want T1 reads the initial x"},
		{"rc", late, "T1 reads x = 1", "T1 reads x = 5: want T1 reads x = 1"},
	} {
		s, errSchedule := schedule.Parse(c.schedule)
		expected, err := parseExpectation(c.expect, s)
		if errSchedule != nil || err != nil {
			t.Fatal(c, errSchedule, err)
		}
		var got string
		if f := (Case{Schedule: s, expected: expected}).check(c.protocol); f != nil {
			if got = f.Summary; got == "" {
				got = f.Text
			}
		}
		if got != c.failure {
			t.Errorf("%v: got %q", c, got)
		}
	}
}

// These are the built-in protocols, and cmd/simulate/extended has solutions in files.
func TestShippedSchedulesTellDesignsApart(t *testing.T) {
	solutions := map[string]string{"deadlocks": "2pl", "wound-wait": "2pl-woundwait", "optimistic": "occ", "multiversion": "mvto"}
	for _, name := range Names() {
		a, err := Shipped(name).Parse()
		if err != nil {
			t.Fatal(err)
		}
		for _, protocol := range []string{"2pl", "2pl-woundwait", "occ", "mvto", "2pl-waitdie", "2pl-nowait", "2pl-timeout", "to", "none"} {
			failed := slices.IndexFunc(a.Cases, func(c Case) bool { return c.check(protocol) != nil })
			if (failed < 0) != (protocol == solutions[name]) {
				t.Errorf("%s under %s: the first failed schedule has the index %d", name, protocol, failed)
			}
		}
	}
}

func TestErrorsHaveTheirLine(t *testing.T) {
	const item, run = "schedules:\n  - schedule: r1(x) w2(x)\n", "run: {distribution: uniform}\n"
	for text, want := range map[string]string{
		"":                            "a.yaml is empty",
		"- title: x":                  "1:1: want the keys title,",
		"title: x\nshard: 1":          `2:1: the key "shard" is unknown (did you mean "shards"?)`,
		"title: x\nTitle: y":          "2:1: title is given twice",
		"title:":                      "1:1: title: it has no value",
		"\nisolation: strong":         `2:1: isolation: isolation level "strong": want one of`,
		"shards: 0":                   `1:1: shards: "0" is not allowed: want an integer from 1 to 6`,
		"require:\n- fuzz\n- recover": `3:3: require: "recover" is not a property (did you mean "recovery"?)`,
		"waive: [write-skew]":         "1:9: waive: write-skew cannot be waived",
		"require: fuzz\nwaive: fuzz":  "1:10: require: fuzz is also waived",
		"schedules: r1(x)":            "1:1: schedules: want a list",
		item:                          "2:13: schedules: want both schedule and expect",

		item + "    expects: T1 waits":                             `3:5: the key "expects" is unknown`,
		item + "    expect: T3 waits":                              `3:13: expect: "T3 waits" names T3, which is not in the schedule`,
		item + "    expect: T1 sleeps":                             `3:13: expect: "T1 sleeps" is not allowed: want facts such as`,
		item + "    expect: T1 waits for T2":                       "is not allowed",
		item + "    expect: T1, T2 or T1 aborts":                   `"T1" is not allowed`,
		item + "    expect: T1 and T2 wait and commit":             "is not allowed",
		item + "    expect: nobody waits or T1 aborts":             "is not allowed",
		item + "    expect: T1 waits and T2 aborts or T1 aborts":   `has both "and" and "or"`,
		item + "    expect:\n    - T1 waits\n    - T2 reads x = 1": "5:7: expect: \"T2 reads x = 1\" cannot hold: want a schedule in which T2 reads x",
		item + "    expect: T1 reads x from T1":                    "want a schedule in which T1 writes x",
		item + "    expect: []":                                    "want both schedule and expect",

		"schedules:\n- expect: T1 waits\n  schedule: r1(x) q2": "3:3: schedule: ",
		"schedules:\n- schedule: r1[x=5]":                      "2:3: schedule: the value of",
		"schedules:\n- schedule: r1(x) nowait":                 "does not see the clause",
		"schedules:\n- schedule: TS(T1)=5 r1(x)":               "declared timestamps",

		"run:\n  distribution: uniform\n  klients: 3":                   "3:3: ",
		"\nrun: {clients: 1..3}":                                        "2:1: run: it has several configurations",
		run + "goal: starved < 1":                                       "means 100%",
		"title: Homework 5: locks":                                      "want quotes",
		item + "    expect: T2 commits, T2 aborts":                      "cannot both hold",
		item + "    expect: T1 waits, nobody waits":                     "cannot both hold",
		item + "    expect: T1 reads x from T2, T1 reads the initial x": "cannot both hold",
		item + "    expect: T1 reads x = 0":                             "want a schedule with values",
		"run: {distribution: uniform, clients: [1, 2]}":                 "several configurations",
		"run: {protocol: ./x.py}":                                       "only the command line can name code",
		"run: {seed: auto}":                                             "seed: auto is not allowed",
		"run: {protocol: 2pl}":                                          "protocol is not allowed",
		"run: {distribution: uniform, history: h.jsonl}":                "writes no files",
		"run: {distribution: uniform, check: false}":                    "could win",
		"shards: 1\nrun: {distribution: uniform, shards: 2}":            "2 shards are not allowed",
		"goal: p99 < 1s":                                                "1:1: goal: it applies to simulations",
		run + "goal: speed > 1":                                         `2:7: goal: "speed > 1" is not allowed`,
		run + "goal: missed < 1%":                                       "only with a deadline",
		"credit: some":                                                  `1:1: credit: "some" is not allowed: want added or all`,
		"points: -1":                                                    `points: "-1" is not allowed`,
		"points: {goal: 1}":                                             "1:10: goal: the assignment has none",
		run + "goal: p99 < 1s\npoints: {goal: 1}":                       "3:1: points: want a number for each of properties, goal",
	} {
		if _, err := (Source{Name: "a.yaml", Text: []byte(text)}).Parse(); err == nil || !strings.HasPrefix(err.Error(), "a.yaml") || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func TestDescription(t *testing.T) {
	for text, want := range map[string]string{
		"title: x\n# A remark.":                                   "",
		"description: Lock <b>rows</b>.":                          "Lock <b>rows</b>.",
		"description: |\r\n  One.\r\n\r\n  - Two: #2\r\n":         "One.\n\n- Two: #2",
		"# A remark.\ndescription: >\n  One\n  line.":             "One line.",
		"# One\r\n# line.\r\n#\r\n# Two.\r\ntitle: x # A remark.": "One line.\n\nTwo.",
		`description: "a\e[2Jb"`:                                  `a\x1b[2Jb`,
	} {
		if got := parse(t, text).Description; got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestFlagsNarrowTheFile(t *testing.T) {
	text := "shards: 3\nwaive: fuzz, costs\nisolation: Read Committed\nrun: {seed: 1..2}"
	a, err := Source{Name: "a.yaml", Text: []byte(text), Flags: property.Scope{Shards: 1, Waived: []string{"costs"}}}.Parse()
	if err != nil {
		t.Fatal(err)
	}
	runs, _ := a.Simulations()
	if got := fmt.Sprint(a.Scope, a.Isolation, len(runs), runs[0].Shards); got != "{1 [costs fuzz]} read-committed 2 1" {
		t.Error(got)
	}
}

// failures applies an assignment, and returns the names of the properties that fail. Of the general properties, it checks only
// those that the assignment requires.
func failures(t *testing.T, protocol, text string) (names []string, points float64) {
	a := parse(t, "shards: 1\n"+text)
	test := &prototest.Test{Protocol: txnproto.MustProtocol(protocol), Search: property.Search{Schedules: 1}, Engine: sim.Run, Progress: func(string) {}}
	a.Apply(t.Context(), test)
	test.Plan = func(all []string) {
		general := slices.Clone(all[:len(all)-len(test.Further)])
		test.Search.Waived = slices.DeleteFunc(general, func(name string) bool { return slices.Contains(test.Required, name) })
	}
	r, err := test.Run(t.Context(), func(r prototest.Result) {
		if r.Status == prototest.Failed {
			names = append(names, r.Name)
		}
	})
	if err != nil || r.Passed != (names == nil) {
		t.Fatal(r, err)
	}
	points, _ = Score(a.Items(r.Properties))
	return names, points
}

func TestWhatFailsAndWhatItCosts(t *testing.T) {
	const (
		two = "schedules:\n- {schedule: w1(x) w2(x), expect: T2 waits}\n- {schedule: w1(x) w2(x), expect: T1 commits}\n"
		run = "run: {distribution: uniform, requests: 50, warmup: 10ms, clients: 4}\n"
	)
	for _, c := range []struct{ protocol, text, want string }{
		{"2pl", two, "[] 100"},
		{"2pl-nowait", two, "[schedule-1] 75"},
		{"2pl", "require: starvation\n" + two, "[starvation] 50"},
		{"none", "", "[isolation] 0"},
		{"si", "", "[isolation] 0"},
		{"si", "isolation: snapshot\npoints: 7", "[] 7"},
		{"si", "isolation: repeatable-read", "[isolation] 0"},
		{"2pl", "isolation: snapshot", "[] 100"},
		{"2pl", two + run + "goal: throughput > 1", "[] 100"},
		{"2pl", "run: {distribution: uniform, clients: 12, mpl: 4, admission-order: lifo, replication: none}\ngoal: throughput > 1\npoints: {properties: 1, goal: 4}", "[goal] 1"},
		{"2pl", "run: {distribution: uniform, requests: 50, warmup: 10ms, clients: 4, write-path: buffered}", "[] 100"},
		{"2pl-ordered", "run: {distribution: uniform, requests: 50, warmup: 10ms, clients: 4, write-path: buffered}", "[run] 50"},
		{"2pl", two + run + "goal: throughput > 1, p99 < 1us\npoints: {properties: 1, schedules: 2, goal: 4}", "[goal] 3"},
		{"2pl-nowait", two + run + "goal: throughput > 1\npoints: {properties: 1, schedules: 2, goal: 4}", "[schedule-1] 2"},
	} {
		if got := fmt.Sprint(failures(t, c.protocol, "credit: all\n"+c.text)); got != c.want {
			t.Errorf("%v: got %s", c, got)
		}
	}
}
