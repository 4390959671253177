package spec

import (
	"fmt"
	"strings"
	"testing"
)

// rowRuns expands a spec file with flags, and describes each run by its row and the given settings.
func rowRuns(text, flags string, settings ...string) (string, error) {
	s := New()
	if err := s.Load("rows.yaml", []byte("distribution: uniform\n"+text)); err != nil {
		return "", err
	}
	if err := setAll(s, flags, fromCaller); err != nil {
		return "", err
	}
	describe := func(s *Spec) (string, error) {
		runs, err := s.Expand()
		rows := s.Rows()
		var all []string
		for i := range runs {
			words := []string{runs[i].Protocol}
			if at, ok := s.Provenance().Rows.Index(&runs[i]); ok {
				words[0] = rows[at].Name
			}
			for _, name := range settings {
				words = append(words, runs[i].Get(name))
			}
			all = append(all, strings.TrimSpace(strings.Join(words, " ")))
		}
		return strings.Join(all, "; "), err
	}
	got, err := describe(s)
	notes := strings.Join(s.Notes(), "; ")
	if saved := New(); err == nil {
		err = saved.Load("saved.yaml", []byte(s.YAML()))
		if again, _ := describe(saved); again != got {
			return "", fmt.Errorf("the saved spec has the runs %q instead of %q", again, got)
		}
	}
	return strings.TrimSuffix(got+" | "+notes, " | "), err
}

func TestRowsSetAnySetting(t *testing.T) {
	for _, c := range []struct{ text, flags, settings, want string }{
		{"rows: [A = occ, B = occ pipeline=true]", "", "pipeline", "A false; B true"},
		{"rows: [A = occ pipeline=false, B = occ logic=node]", "", "pipeline logic", "A false client; B false node"},
		{"clients: [2, 4]\nrows: [B = to nodes=5 shards=5, A = occ]", "", "clients machines", "B 2 5; B 4 5; A 2 3; A 4 3"},
		{"ops: 4\nrows: [A = 2pl victim=oldest, B = 2pl ops=2]", "", "param ops", "A 2pl.victim=oldest 4; B  2"},
		{"rows: [A = occ, B = occ txn-shards=1]", "", "workload-param", "A; B txn-shards=1"},
		{"requests: 9\nrows: [A = occ, B = occ duration=5s]", "", "duration", "A; B 5s"},
		{"pipeline: [false, true]\nrows: [B = occ pipeline=true, A = occ]", "", "pipeline", "A false; B true"},
		{"rows: [A = occ, B = to pipeline=true]", "protocol=to,si", "pipeline", "B true; si false"},
		{
			"rows: [A = occ, B = occ ops=2]", "ops=3", "ops",
			"A 3 | ignoring the row B from the spec file: it conflicts with ops 3",
		},
		{"ops: 3\nrows: [A = occ ops=1, B = occ ops=2]", "", "ops", "A 1; B 2 | ops 3 has no effect: every row sets ops"},
		{"rows: [A = occ, B = occ pipeline=false]", "", "", "A | the row B has no runs: they are excluded, or belong to another row"},
		{"clients: [4, 8, 9]\nrows: [A = occ, B = occ clients=8]", "", "clients", "A 4; B 8; A 9 | the row A lacks the runs that it shares with the row B"},
		{"clients: [4, 8, 9]\nrows: [A = occ ops=2 clients=8, B = occ ops=2]", "", "clients", "A 8; B 4; B 9 | the row B lacks the runs that it shares with the row A"},
		{
			"protocol: calvin\nparam: {calvin.epoch: [1ms, 2ms, 5ms]}\nrows: [A = calvin, B = calvin epoch=2ms]", "", "",
			"A; B; A | the row A lacks the runs that it shares with the row B",
		},
		{"protocol: occ\nrows: [A = occ, B = to]", "", "", "A | the row B has no runs: protocol to is not selected"},
	} {
		if got, err := rowRuns(c.text, c.flags, strings.Fields(c.settings)...); got != c.want || err != nil {
			t.Errorf("%s\ngot  %q and %v\nwant %q", c.text, got, err, c.want)
		}
	}
}

func TestRowsOfVersion06OnlySelect(t *testing.T) {
	for text, want := range map[string]string{
		"rows: [Blocking = 2pl, Optimistic = occ]":                              "2pl to occ si",
		"protocol: [2pl, to]\nrows: [A = 2pl victim=oldest]":                    "2pl to",
		"protocol: 2pl\nrows: [A = 2pl victim=oldest, B = 2pl victim=youngest]": "2pl",
		"protocol: 2pl\nretry: [fixed, adaptive]\nrows: [A = 2pl retry=fixed]":  "2pl",
	} {
		commands, _ := migrated(t, "version: 0.6.0\ndistribution: uniform\n"+text)
		var protocols []string
		for _, command := range commands {
			protocols = append(protocols, strings.Fields(command)[0])
		}
		if got := strings.Join(protocols, " "); got != want || strings.Contains(strings.Join(commands, " "), "oldest") {
			t.Errorf("%s: got %q, want one run each of %s", text, commands, want)
		}
	}
}

func TestRowsOfAnEarlierVersionOnlySelect(t *testing.T) {
	got, err := rowRuns("version: 0.6.0\nrows: [A = occ, B = to retry=fixed]", "", "retry")
	if want := "2pl exponential; to exponential; A exponential; si exponential |"; !strings.HasPrefix(got, want) || err != nil {
		t.Errorf("got %q and %v, want %q", got, err, want)
	}
}

func TestInvalidRows(t *testing.T) {
	for row, want := range map[string]string{
		"occ pipelin=true":         `rows: A: "pipelin" is unknown (did you mean "pipeline"?)`,
		"occ pipeline":             `rows: A: "pipeline" has no value`,
		"occ ops=1..3":             `rows: A: ops: "1..3" is a list`,
		"occ ops=1 ops=2":          "rows: A: ops is given twice",
		"occ seed=2":               "rows: A: seed cannot be set in a row",
		"occ history=h":            "rows: A: history cannot be set in a row",
		"occ theta=0.5":            "rows: A: theta: 0.5 has no effect with distribution uniform",
		"occ warehouses=2":         "warehouses",
		"occ network=rows_test.go": "a row cannot name a file",
	} {
		if _, err := rowRuns("rows: [A = "+row+"]", ""); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", row, err, want)
		}
	}
}

func TestLoadChecksRows(t *testing.T) {
	err := New().Load("rows.yaml", []byte("rows: [A = 2pl victim=nobody]"))
	if want := "rows.yaml: rows: A: "; err == nil || !strings.HasPrefix(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestVaryKeepsTheValuesOfARow(t *testing.T) {
	s := New()
	if err := s.Load("rows.yaml", []byte("distribution: uniform\nrows: [A = occ, B = occ pipeline=true]")); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil || len(runs) != 2 {
		t.Fatal(len(runs), err)
	}
	for i := range runs {
		if varied, err := s.Vary(&runs[i], Change{Setting: "ops", Value: "3"}); err != nil || varied.Pipeline != (i == 1) || varied.Get("ops") != "3" {
			t.Errorf("row %d: got %s and %v", i+1, varied.Command(), err)
		}
	}
}

// Allocations stand in for time, which a test cannot measure reliably.
func TestRowsTakeLinearTime(t *testing.T) {
	for _, c := range []struct{ name, head, row, flags string }{
		{"equal rows", "", "occ", ""},
		{"rows with their own runs", "", "occ clients=#", ""},
		{"rows that select runs", "clients: 1..#", "occ clients=#", ""},
		{"rows that a flag overrides", "", "occ clients=#", "clients=1"},
	} {
		allocations := func(n int) float64 {
			text := strings.ReplaceAll(c.head, "#", fmt.Sprint(n)) + "\nrows:\n"
			for i := range n {
				text += strings.ReplaceAll("- R# = "+c.row+"\n", "#", fmt.Sprint(i+1))
			}
			return testing.AllocsPerRun(1, func() {
				if _, err := rowRuns(text, c.flags); err != nil {
					t.Fatal(err)
				}
			})
		}
		if few, many := allocations(5), allocations(40); many > 9*few {
			t.Errorf("%s: 5 need %v allocations, and 40 need %v", c.name, few, many)
		}
	}
}

func TestAColourIsNoPartOfARun(t *testing.T) {
	s := New()
	if err := s.Load("rows.yaml", []byte("rows: [A = occ color=Red pipeline=true]")); err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(s.Rows()); got != "[{A 1 occ pipeline=true red}]" {
		t.Errorf("got the rows %s", got)
	}
	for row, want := range map[string]string{
		"A = occ colour=mauve":           `A: colour: "mauve" is not allowed: want one of blue, orange,`,
		"A = occ colour=red colour=blue": "want one colour",
		"A = occ colour=":                "want one colour",
	} {
		if _, err := rowRuns("rows: ["+row+"]", ""); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", row, err, want)
		}
	}
}
