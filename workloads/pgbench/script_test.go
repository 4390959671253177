package pgbench

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/workloads/sql"
)

// TestRandom: each function draws from its range, both ends included, with its shape.
func TestRandom(t *testing.T) {
	for text, least := range map[string][3]int{ // of 10,000 draws from 1 to 9, how many are 1, 5 and 9
		"random(1, 9)":                  {950, 950, 950},
		"random_exponential(1, 9, 2.5)": {2400, 700, 200},
		"random_gaussian(1, 9, 2.5)":    {150, 2000, 150},
		"random_zipfian(1, 9, 1.1)":     {3500, 500, 200},
	} {
		e := parseExpression(text, &names{})
		s := rng.StreamOf(1, 1)
		var n [11]int
		for range 10_000 {
			n[e(&evaluation{rand: &s}).Int()]++
		}
		if n[0]+n[10] > 0 || n[1] < least[0] || n[5] < least[1] || n[9] < least[2] || n[1] > 2*least[0] || n[5] > 2*least[1] || n[9] > 3*least[2] {
			t.Errorf("%s: %v", text, n)
		}
	}
}

// A NaN parameter would make rejection sampling reject every draw.
func TestRandomRejectsNonFiniteParameters(t *testing.T) {
	for text, want := range map[string]string{
		"random_gaussian(1, 9, sqrt(-1))":    "gaussian parameter must be at least 2 (not NaN)",
		"random_gaussian(1, 9, exp(1000))":   "gaussian parameter must be finite (not +Inf)",
		"random_zipfian(1, 9, sqrt(-1))":     "zipfian parameter must be in range [1.001, 1000] (not NaN)",
		"random_exponential(1, 9, sqrt(-1))": "greater than zero (not NaN)",
	} {
		t.Run(text, func(t *testing.T) {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
					t.Errorf("got %s, want %s", got, want)
				}
			}()
			parseExpression(text, &names{})(&evaluation{rand: rng.Seed(1).Stream("s")})
		})
	}
}

// TestMistakes: each names file, line and word.
func TestMistakes(t *testing.T) {
	for text, want := range map[string]string{
		"\\set x 1 +\nselect 1;":                      `f:1: \set x 1 +: syntax error at end of expression`,
		"\n\n\\set x 1 ) 2\nselect 1;":                `f:3: \set x 1 ) 2: syntax error at or near ")"`,
		"select 1;\n\\shell ls":                       `f:2:1: ERROR:  0A000: \shell is not supported (see docs/reference/sql.md)`,
		"\\if 1\nselect 1;":                           `f: \if without matching \endif`,
		"select 1;\n\\endif":                          `f:2: \endif: \endif without matching \if`,
		"select 1\n\\set x 2":                         `f:2: \set x 2: missing semicolon after the preceding statement`,
		"\\set x 2":                                   `f: the script has no SQL statement`,
		"select 1;\nupdate pgbench_tellers\nset x=1;": `f:3:5: ERROR:  42703: column "x" of relation "pgbench_tellers" does not exist`,
		"\\set x random_zipf(1, 2, 3)\nselect 1;":     `f:1: \set x random_zipf(1, 2, 3): function "random_zipf" is not supported`,
	} {
		_, err := New(Options{Scripts: []File{{"f", text, 1}}, Schema: File{Text: Tables}, Scale: 1})
		if err == nil || err.Error() != want {
			t.Errorf("%q:\ngot  %v\nwant %s", text, err, want)
		}
	}
}

// TestBranches: one branch of an \if is taken, whichever it is.
func TestBranches(t *testing.T) {
	const text = `\if :scale = 1
\set x 1
\elif :scale = 2
\set x 2
\if true
\set x :x + 20
\else
\set x 99
\endif
\else
\set x 3
\endif
select :x;`
	for scale, want := range map[int64]string{1: "1", 2: "22", 3: "3"} {
		w, err := New(Options{Scripts: []File{{"f", text, 1}}, Scale: int(scale)})
		if err != nil {
			t.Fatal(err)
		}
		s := state{variables: make([]variable, len(w.names.list)), session: w.db.NewSession(nil)}
		s.variables[scaleAt] = variable{sql.IntValue(scale), true}
		commands := w.scripts[0].commands
		for commands[s.at].does != runs {
			s.step(&commands[s.at], nil)
		}
		a := s.session.Run(nil, commands[s.at].statement, w.variable(&s))
		if a.Err != nil || a.Rows[0][0].String() != want {
			t.Errorf("scale %d: %v, %v, want %s", scale, a.Rows, a.Err, want)
		}
	}
}

func TestParseFiles(t *testing.T) {
	f, err := ParseFiles("transfer.sql@3+report.sql")
	if err != nil || len(f) != 2 || f[0].Weight != 3 || f[0].Name != "transfer.sql" || f[1].Weight != 1 {
		t.Error(f, err)
	}
	for _, bad := range []string{"", "a+", "a@x", "a@-1", "a+a"} {
		if _, err := ParseFiles(bad); err == nil {
			t.Errorf("%q is taken", bad)
		}
	}
	texts := map[string]string{"a.sql": "select 1;\n", "b": "-- ====\nselect 2;\n"}
	if got := Unpack(Pack([]string{"a.sql", "b"}, texts)); strings.Join([]string{got["a.sql"], got["b"]}, "|") != "select 1;\n|-- ====\nselect 2;\n" || len(got) != 2 {
		t.Errorf("unpacked %q", got)
	}
}
