package repcrec

import (
	"fmt"
	"strings"
	"testing"
)

func describe(f *File) string {
	var parts []string
	for _, t := range f.tests {
		parts = append(parts, t.name+fmt.Sprint(t.instructions))
	}
	if f.prose != nil {
		parts = append(parts, fmt.Sprint("prose", f.prose))
	}
	return strings.Join(parts, " ")
}

var parseCases = []struct{ text, want string }{
	{"\ufeffBEGIN (t1)\r\nw( T1 , X2 , −5 );r(T1,x2)\rend(T1).", "[begin(T1) W(T1,x2,-5) R(T1,x2) end(T1)]"},
	{"W(T2 x2, 7)", "[W(T2,x2,7)]"},
	{"dump(); dump(3); dump(x4); querystate()", "[dump() dump(3) dump(x4) querystate()]"},
	{"/* fail(1)\n fail(2) */ fail(3) // fail(4) /*\n# fail(5)\n-- fail(6)\n% fail(7)\nfail(8)", "[fail(3) fail(8)]"},
	{"end(T1) -> T1 commits\nend(T2); — T2 dies\nend(T3) -> end(T4)\n- end(T5)", "[end(T1) end(T2) end(T3) end(T4) end(T5)]"},
	{"dump()\n=== expected\nx1: 5 at site 2\nT1 aborts at end(T1)\n---\nassertAborted(T1)", "[dump()]"},
	{"dump()\n===\nR(T1,x1) returns 10", "[dump()] prose[3]"},
	{"Both commit.\ndump()\nx1: 10", "[dump()] prose[1 3]"},
	{"// Test 1.\nbegin(T1)\n===\nok\n/* Test 2.5 */\n// Test 1 differs\nfail(1)\nTest 3\nbegin(T1)", "Test 1[begin(T1)] Test 2.5[fail(1)] Test 3[begin(T1)]"},
	{"// Test 1\nbegin(T1)\n// test 2: now it ends\nend(T1)", "Test 1[begin(T1) end(T1)]"},
	{"begin(T1)\n-----\nbegin(T2)\n-----\nbegin(T1)", "[begin(T1) begin(T2)] [begin(T1)]"},

	{"// Test 1\nbegin(T1)\n// Test 1 continued\nbegin(T2)\n// Test 2\nbegin(T3)\n// test 1 again\nfail(1)", "Test 1[begin(T1) begin(T2)] Test 2[begin(T3) fail(1)]"},
	{"// Test 1\nbegin(T1)\n// Test 1\nbegin(T1)", "Test 1[begin(T1)] Test 1[begin(T1)]"},
	{"fail(2)\n---\nfail(3)\n// Test 1\nbegin(T1)\n// Test 2\nbegin(T2)", "Test 1[fail(2) fail(3) begin(T1)] Test 2[begin(T2)]"},
	{"// Test 1\nfail(2)\n// Test 2\nbegin(T1)", "Test 1[fail(2)] Test 2[begin(T1)]"},
	{"dump\nend(T1); DUMP; querystate // all\ndump the rest", "[dump() end(T1) dump() querystate()] prose[3]"},
	{"dump 3", `line 1: unexpected "dump 3"`},
	{"// nothing", "no instructions"},
	{"dump()\nR(T1,x21)", `line 2: variable: "x21" is not allowed: want x1 to x20`},
	{"fail(0)", `line 1: site: "0" is not allowed: want 1 to 10`},
	{"dump(11)", `line 1: dump: "11" is not allowed`},
	{"W(T1,x1,1.5)", `line 1: value: "1.5" is not allowed`},
	{"W(T1,x1)", `line 1: W: wrong number of arguments in "T1,x1": want the form W(T1,x4,44)`},
	{"recovr(1)", `line 1: unknown instruction "recovr"`},
	{"dump()\nfail 3", `line 2: unexpected "fail 3"`},
	{"dump()\nend(T1", `line 2: unexpected "end(T1"`},
	{"dump()\nthen fail(3)", `line 2: unexpected "then fail(3)"`},
	{"dump()\n/* open", "line 2: unclosed comment"},
	{strings.Repeat("begin(T1)\n", maxTransactions+1), "line 101: too many transactions"},
}

func TestParse(t *testing.T) {
	for _, c := range parseCases {
		f, err := Parse(c.text)
		if err != nil && !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%q: %v, want %s", c.text, err, c.want)
		} else if err == nil && describe(f) != c.want {
			t.Errorf("%q: %s, want %s", c.text, describe(f), c.want)
		}
	}
}

func TestDetect(t *testing.T) {
	for text, want := range map[string]Kind{
		"r1(x1) w2(x1) // fail(1)":                          Other,
		"begin(T1) W(T1,a,5) end(T1)":                       Other,
		"R(T1,x1) W(T2,x1,5)":                               Other,
		"A: begin; A: select fail(1); A: commit;":           Other,
		"begin(T1) W(T1,x1,5) commit(T1)":                   Similar,
		"begin(T1) W(T1,x21,5)":                             Similar,
		"x1=3\nbegin(T1) R(T1,x1)":                          Similar,
		"begin(T1) R(T1,x1) -> c1":                          Similar,
		"begin(T1) R(T1,x1) R(T2,x1)":                       Similar,
		"// Test 1\nbegin(T1)\nW(T1,x1,5)\nend(T1) // dump": Ambiguous,
		"begin(T1) R(T1,x1) end(T1)\nbegin(T1)":             Certain,
		"begin(T1)\nend(T1)\ndump\n":                        Certain,
		"beginRO(T1)":                                       Certain,
		"begin(T1) W(T1,x21,5) dump()":                      Certain,
		"// no transaction\nfail(1)":                        Certain,
	} {
		if got := Detect(text); got != want {
			t.Errorf("%q: kind %d, want %d", text, got, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, c := range parseCases {
		f.Add(c.text)
	}
	f.Add("begin(T1) begin(T2) R(T1,x2) W(T2,x2,1) W(T1,x2,2) fail(1) end(T1) recover(1) end(T2)")
	f.Fuzz(func(t *testing.T, text string) {
		kind := Detect(text)
		file, err := Parse(text)
		if err != nil {
			if kind == Ambiguous {
				t.Fatalf("detected as a valid test: %v", err)
			}
			return
		}
		results, err := file.Run(Protocols(), Options{Explain: true, State: true})
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range results {
			if !r.Serializable {
				t.Fatalf("%s: %v", r.Protocol, r.Anomalies)
			}
		}
	})
}
