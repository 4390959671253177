package rtttable

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/message"
	"interleave/internal/base/zones"
)

func TestSpreadsheetForms(t *testing.T) {
	const want, local = "rtt:east=0.2/60.5;us-west=61/0.3", "rtt:east=0.09/60.5;us-west=61/0.09"
	for name, c := range map[string][2]string{
		"plain":                  {"zone,east,us-west\neast,0.2,60.5\nus-west,61,0.3\n", want},
		"rows in another order":  {",east,us-west\nus-west,61,0.3\neast,0.2,60.5", want},
		"decimal commas":         {"sep=;\n;east;us-west\neast;0,2;60,5\nus-west;61;0,3\n", want},
		"quoted decimal commas":  {`"",east,"US, West"` + "\n" + `east,"0,2","60,5"` + "\n" + `"us west", "61","0,3"`, want},
		"tabs and units":         {"\teast\tus-west\neast\t0.2 ms\t60.5ms\nus-west\t6.1E+01\t.3\n", want},
		"title, margin, note":    {"Round trips, east and west\n,,,\n,from,East,US West,\n,East,0.2,60.5,\n\n,US West,61,0.3,\nSource: ping, 2024\n", want},
		"remarks":                {",east,us-west,by\neast,0.2,60.5,ping\nus-west,61,0.3\n", want},
		"no corner":              {"east,us-west\neast,0.2,60.5\nus-west,61,0.3\n", want},
		"blank diagonal":         {",east,us-west\neast,-,60.5\nus-west,61\n", local},
		"zero diagonal":          {",east,us-west\neast,0,60.5\nus-west,61,0.0\n", local},
		"three decimal places":   {";a;b\na;0;1,250\nb;1,500;0\n", "rtt:a=0.09/1.25;b=1.5/0.09"},
		"numbers with a heading": {"site,20,10\n20,0,2\n10,1,0\n", "rtt:20=0.09/2;10=1/0.09"},
		"no other unit":          {"Pings in us-east (US), every 60 seconds\nzone(s),east,us-west\neast,0.2,60.5\nus-west,61,0.3\n", want},
		"numbers as names":       {",1,2\n1,0,2\n2,1,0\n", "rtt:1=0.09/2;2=1/0.09"},
	} {
		if m, _, err := Read(c[0], Selection{}); err != nil || m.String() != c[1] {
			t.Errorf("%s: got %v, %v, want %s", name, m, err, c[1])
		}
	}
}

func TestErrorsNameTheCell(t *testing.T) {
	for text, want := range map[string]string{
		",a,b\na,0.1,5\nb,5":                                     "line 3, row b, column b: the value is missing",
		",a,b\na\nb,5,0":                                         "line 2, row a, column a: the value is missing",
		",a,b\na,0,5\nb,−5,0":                                    `line 3, row b, column a: "-5" is negative`,
		",a,b\na,0,5 s\nb,5,0":                                   `"5 s" has another unit`,
		",a,b\na,0,1e999\nb,5,0":                                 `"1e999" is out of range`,
		",a,b\na,0,5,5\nb,5,0":                                   `line 2, row a, column 4: "5" has no zone name above it`,
		";a;b\na;0,1;1.200\nb;5;0,1":                             `row a, column b: "1.200" is ambiguous`,
		";a;b\na;0;1.200\nb;900;0":                               `row a, column b: "1.200" is ambiguous`,
		",a,b\na,0,\"1,200\"\nb,900,0":                           `row a, column b: "1,200" is ambiguous`,
		",a,b\na,0,5\nA,5,0":                                     "line 3: row a repeats line 2",
		",a,A\na,0,5":                                            "line 1, column 3: zone a is repeated",
		",a,all\na,0,5\nall,5,0":                                 `"all" is reserved`,
		"0,10,20\n10,0,30\n20,30,0":                              "no matrix found",
		",10,20\n10,,30\n20,30,":                                 "no matrix found",
		"0,1,2\n1,0,3\n2,3,0":                                    "no matrix found",
		"RTT (s),a,b\na,0,0.08\nb,0.08,0":                        `line 1: "RTT (s)" names another unit`,
		"rtt_us,a,b\na,90,900\nb,900,90":                         "names another unit",
		"Ping in microseconds\n,a,b\na,0,9\nb,9,0":               "line 1: \"Ping in microseconds\" names another unit",
		"One-way (ms),a,b\na,0,9\nb,9,0":                         "names one-way times",
		",a,b,c\na,0,5,6\nb,5,0,n/a\nc,6,7,0":                    "line 3, row b, column c: the value is missing",
		",a,b,c\na,0,5,6\nb,5,0,0\nc,6,7,0":                      "line 3, row b, column c: the value is missing or 0",
		",a,b,c\na,0,5,6\nb,,0,\nc,,,0":                          "line 3, row b, column c: the value is missing",
		",a,b,c\na,0,5,6\nb,0,7\nc,0":                            "line 3, row b, column c: the value is missing",
		"a,b,c\na,5,6\nb,5,7\nc,6,7":                             "no matrix found",
		",a,b\na,slow,fast\nb,5,0":                               `line 2, row a, column a: "slow" is not a number`,
		",a,b\na,0,5\nc,5,0":                                     `line 3: row "c" has no column (did you mean "b"?)`,
		",a,b\na,0,\nb,,0":                                       "no two zones have times between them",
		"from,to,rtt\na,b,5\na,c,6":                              "from b to c: the value is missing",
		"from,to,rtt\na,b,5\na,c,timeout\nb,c,7":                 `line 3, from a to c: "timeout" is not a number`,
		"from,to,rtt\na,b,5\nA,B,6":                              "line 3: the pair a, b repeats line 2 with another value",
		"from,to,rtt\na,b,5,5":                                   `line 2, column 4: "5" has no heading`,
		"a,b,5,5\na,c,6,5\nb,c,7,5":                              "line 1: cannot tell whether column 3 or column 4",
		"from,to,cost\na,b,5":                                    `cannot tell whether "cost" has the round-trip times`,
		"from,to,rtt_june,rtt_july\na,b,5,6":                     `cannot tell whether "rtt_june" or "rtt_july"`,
		"FROM,TO,RTT_US\nA,B,5":                                  "names another unit",
		"from,to,Latency (S)\na,b,5":                             "names another unit",
		"from,to,one_way_ms\na,b,5":                              "names one-way times",
		"## One-way delay\n\n| |a|b|\n|-|-|-|\n|a|0|5|\n|b|5|0|": `line 1: "## One-way delay" names one-way times`,
		"a,b,zone\n#DIV/0!,5,a\n5,0,b":                           `"#DIV/0!" is not a number`,
		"from,to,rtt\n,b,5":                                      "no times between named zones",
		"<TABLE><tr><td>a</td></tr></TABLE>":                     "HTML is not read",
		"a;by\na;ping":                                           "no matrix found",
		"a,0,5\nb,5,0":                                           "no matrix found",
		"":                                                       "no matrix found",
	} {
		if _, _, err := Read(text, Selection{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

// check reads text with a selection, and compares the matrix, or else the error, and the notes.
func check(t *testing.T, text, selection, want string, wantNotes ...string) {
	t.Helper()
	s, err := ParseSelection(selection)
	var m zones.Matrix
	var notes []message.Message
	if err == nil {
		m, notes, err = Read(text, s)
	}
	if err != nil && (zones.IsMatrix(want) || !strings.Contains(err.Error(), want)) || err == nil && m.String() != want {
		t.Errorf("%q%s: got %v, %v, want %s", text, selection, m, err, want)
	}
	if !slices.EqualFunc(message.Strings(notes), wantNotes, strings.Contains) {
		t.Errorf("%q%s: got the notes %q, want %q", text, selection, notes, wantNotes)
	}
}

const trees = "rtt:oak=0.09/12.5/44;elm=12.5/0.09/31;fir=44/31/0.09"

// layouts are ways to write trees, each with the notes that it gets.
var layouts = [][]string{
	{"zone,oak,elm,fir\noak,0,12.5,44\nelm,,0,31\nfir,,,0\n", "mirrored the times that are given in one direction only: oak to elm, oak to fir, elm to fir"},
	{"zone,oak,elm,fir\noak,0\nelm,12.5,0\nfir,44,31,0\n", "mirrored"},
	{"zone,oak,elm,fir\noak,0,12.5,44\nelm,0,0,31\nfir,0,0,0\n", "mirrored"},
	{"zone,oak,elm,fir\noak,x,12.5,44\nelm,n/a,x,31\nfir,NaN,-,x\n", "mirrored"},
	{"zone,elm,fir\noak,12.5,44\nelm,,31\n", "mirrored"},
	{"zone,oak,elm\nelm,12.5\nfir,44,31\n", "mirrored"},
	{"oak,elm,fir,zone\n0,12.5,44,oak\n12.5,0,31,elm\n44,31,0,fir\n"},
	{"oak,elm,fir,zone,by\n0,12.5,44,oak,ping\n12.5,0,31,elm\n44,31,0,fir\n"},
	{"from,to,rtt\noak,elm,NaN\nelm,oak,12.5\noak,fir,44\nelm,fir,31\n", "mirrored"},
	{"```\noak,elm,12.5\noak,fir,44\nelm,fir,31\n```\n", "mirrored"},
	{"oak,elm,fir\n0,12.5,44,oak\n12.5,0,31,elm\n44,31,0,fir\n"},
	{"oak,elm,fir,zone\n,12.5,44,oak\n,,31,elm\n,,,fir\n", "mirrored"},
	{"id,zone,oak,elm,fir\n1,oak,0,12.5,44\n2,elm,12.5,0,31\n3,fir,44,31,0\n"},
	{"zone,oak,elm,fir\noak,0,12.5,44\nelm,12.5,0,31\nmeasured later,by ping\nfir,44,31,0\n"},
	{"zone,oak,elm,fir,mean\noak,0,12.5,44,28\nelm,12.5,0,31,22\nfir,44,31,0,37\nmean,28,22,37,29\n", "dropped mean (a statistic)"},
	{
		"zone,oak,elm,ash,fir,yew,box\noak,,12.5,0,44,,9\nelm,12.5,,0,31,,9\nfir,44,31,0,,,9\nyew,,,,,,\nbay,5,6,0,7,,\n",
		"dropped ash (no data), yew (no data), box (column only), bay (row only)",
	},
	{"from,to,rtt_ms\noak,elm,12.5\noak,fir,44\nelm,fir,31\n", "mirrored"},
	{"oak,elm,12.5\noak,fir,44\nelm,fir,31\n", "mirrored"},
	{"Von,Nach,ms\noak,elm,12.5\noak,fir,44\nelm,fir,31\n", "mirrored"},
	{"rtt,dst,src\n12.5,elm,oak\n44,fir,oak\n31,fir,elm\n12.5,oak,elm\n44,oak,fir\n31,elm,fir\n0,oak,oak\n"},
	{"src,dst,min_rtt,avg_rtt,std\noak,elm,1,12.5,1\noak,fir,1,44,1\nelm,fir,1,31,1\noak,yew,,,\n", "read the times from column", "dropped yew (no data)", "mirrored"},
}

// TestLayouts reads each layout as other programs and locales write it.
func TestLayouts(t *testing.T) {
	for _, layout := range layouts {
		for _, rewrite := range []func(string) string{
			strings.NewReplacer().Replace,
			strings.ToUpper,
			strings.NewReplacer("\n", "\r\n").Replace,
			strings.NewReplacer("\n", "\r").Replace,
			strings.NewReplacer("\n", "\n\n").Replace,
			strings.NewReplacer(",", ";", ".", ",").Replace,
			strings.NewReplacer(",", "\t", ".", ",").Replace,
			strings.NewReplacer(",", " | ").Replace,
			strings.NewReplacer("12.5", `"12,5"`).Replace,
			func(s string) string { return "Round trips, in ms\n\n" + s + "\nMeasured with ping\n" },
		} {
			check(t, rewrite(layout[0]), "", trees, layout[1:]...)
		}
	}
}

func TestHeadings(t *testing.T) {
	check(t, ",a,b\na,0,5\n,a,b\nb,6,0\n", "", "rtt:a=0.09/5;b=6/0.09")
	check(t, "p50\n,a,b\na,0,5\nb,6,0\n\np99\n,a,b\na,0,8\nb,9,0\n", "#2", "rtt:a=0.09/8;b=9/0.09")
	check(t, "2024,a,b\na,0,5\nb,6,0\n", "", "rtt:a=0.09/5;b=6/0.09")
	check(t, ",a\na,0.2\n", "", "rtt:a=0.2")
	check(t, "zone,\"US\nEast\",\"US\nWest\"\n\"US\nEast\",0,5\n\"US\nWest\",6,0\n", "", "rtt:us-east=0.09/5;us-west=6/0.09")
}

const page = `# Latency

A 19" rack, or "two, has no effect.

| Region | Opened | Racks |
|---|---|---|
| Oak | 2019 | 12 |

| Source | Oak | Elm |
|:--|--:|--:|
| **Oak** | | 12 |
| [Elm](elm.md) | 13 | |
| Fir | 44 | 31 |

| Zone | Oak 1 | Oak 2 |
|---|---|---|
| Oak 1 | 0.1 | 2 |
| Oak 2 | 2 | 0.1 |

All regions, as CSV:

` + "```csv\nSource,Oak,Elm,Fir\nOak,,12,45\nElm,13,,\nFir,44,31,\n```\n\nUpdated on May 3, 2024\n"

func TestSelection(t *testing.T) {
	check(t, page, "", "rtt:oak=0.09/12;elm=13/0.09", "read table 1 of 3, at line 9, and ignored the others", "dropped fir (row only)")
	check(t, page, "#2", "rtt:oak-1=0.1/2;oak-2=2/0.1")
	check(t, page, ":Oak 2+oak-1", "rtt:oak-2=0.1/2;oak-1=2/0.1", "read table 2 of 3")
	check(t, page, ":fir+oak", "rtt:fir=0.09/44;oak=45/0.09", "read table 3 of 3")
	check(t, page, "#1:fir+oak", "rtt:fir=0.09/44;oak=44/0.09", "one direction only: fir to oak")
	check(t, page, ":elm+fir", "line 25, row elm, column fir: the value is missing")
	check(t, page, ":oak+firr", `the table has no zone "firr" (did you mean "fir"?)`)
	check(t, page, ":oak+oak", "zone oak is repeated")
	check(t, page, ":oak+", "empty zone name")
	check(t, page, "#4", "there is no table 4: want a number up to 3, since only tables of values between zones are counted")
	check(t, page, "#0", "not the number of a table")
}

func TestUnits(t *testing.T) {
	const want, refusal = "rtt:a=0.09/9;b=9/0.09", "names another unit"
	list := func(heading string) string { return "from,to," + heading + "\na,b,9\nb,a,9\n" }
	grid := func(corner string) string { return corner + ",a,b\na,0,9\nb,9,0\n" }
	for _, heading := range strings.Split("rttMicros,RTT_MICROS,rttUs,latencyUs,rttSeconds,rttSec,rttS,rttNanos,rtt_ns_avg,"+
		"p50Us,usRtt,rtt us,rtt/s,rtt-usec,RTT µs,latency.microsecond,rtt in us,avg_rtt_secs,time [s]", ",") {
		check(t, list(heading), "", refusal)
		check(t, grid(heading), "", refusal)
	}
	for _, heading := range []string{"rtt", "rttMs", "rttMillis", "rtt_msec", "rtt_ms_us_probes", "rtt milli-seconds"} {
		check(t, list(heading), "", want)
		check(t, grid(heading), "", want)
	}
	for _, heading := range []string{"rttmicros", "RTTus", "latencysec"} {
		check(t, list(heading), "", "cannot tell whether")
		check(t, grid(heading), "", refusal)
	}
	check(t, grid("RTTs"), "", want)
	for _, title := range []string{"Latency, microseconds", "Unit: us", "RTT / s", "All values are in us.", "Round trips (usec)", "Ping in secs"} {
		check(t, title+"\n\n"+grid("zone"), "", refusal)
		check(t, grid("zone")+"\n"+title+"\n", "", refusal)
	}
	for _, title := range []string{"Latency in US regions", "Latency us-east to Microsoft", "Sampled every 5 seconds"} {
		check(t, title+"\n\n"+grid("US regions"), "", want)
	}
	check(t, "from,to,rtt,unit\na,b,9,ms\nb,a,9,ms\n", "", want)
	check(t, "from,to,rtt,unit\na,b,9,ms\nb,a,9,us\n", "", `line 3: "us" `+refusal)
	check(t, "from,to,rtt\n,,us\na,b,9\n", "", refusal)
	check(t, "Throughput (Gbps)\n,a,b\na,0,5\nb,5,0\n\nLatency (ms)\n"+grid(""), ":a+b", want, "read table 2 of 2")
}

func TestMatrixInParts(t *testing.T) {
	const oak, elm, fir = "to,oak\noak,\nelm,13\nfir,45\n\n", "to,elm\noak,12\nelm,\nfir,32\n\n", "to,fir\noak,44\nelm,31\nfir,\n\n"
	const all = "rtt:oak=0.09/12/44;elm=13/0.09/31;fir=45/32/0.09"
	markdown := func(tables ...string) (text string) {
		for _, table := range tables {
			text += strings.Replace(strings.ReplaceAll(table, ",", "|"), "\n", "\n-|-\n", 1)
		}
		return text
	}
	check(t, markdown(oak, elm, fir), ":oak+elm+fir", all, "joined tables 1, 2, 3 of 3")
	check(t, markdown(oak, elm, fir), ":fir+oak", "rtt:fir=0.09/45;oak=44/0.09", "joined tables 1, 3 of 3")
	check(t, markdown(oak, elm, fir), "#1:fir+oak", "rtt:fir=0.09/45;oak=45/0.09", "mirrored")
	check(t, markdown(oak, elm, fir), "#1:elm+fir", "from elm to fir: the value is missing")
	check(t, markdown(oak, elm, fir, strings.ReplaceAll(elm, "12", "99")), ":oak+elm+fir", all, "joined tables 1, 2, 3 of 4")
	check(t, markdown(oak, elm, "to,fir\noak,44\nelm,\nfir,\n"), ":oak+elm+fir", "parts of one matrix: from elm to fir: the value is missing")
	check(t, markdown(oak, elm)+"In microseconds\n\n"+markdown(fir), ":oak+elm+fir", "names another unit")
	check(t, markdown(oak, strings.Replace(elm, "to", "p99", 1)), ":oak+elm", "rtt:oak=0.09/13;elm=13/0.09", "read table 1 of 2", "mirrored")
	check(t, markdown("to,oak,elm,fir\noak,,12,44\nelm,13,,31\n\n", "to,oak,elm,fir\nfir,45,32,0\n"), ":oak+elm", "rtt:oak=0.09/12;elm=13/0.09", "read table 1")
	check(t, "to,oak,elm\noak,,12\nelm,13,\nfir,45,32\n\nto,fir,yew\noak,44,1\nelm,31,1\nfir,,1\n", ":oak+elm+fir", all, "joined tables 1, 2 of 2")
}

// pairs lists the pairs of n zones, except those for which omit is true.
func pairs(n int, omit func(from, to int) bool) string {
	var b strings.Builder
	for from := range n {
		for to := range from {
			if !omit(from, to) {
				fmt.Fprintf(&b, "z%d,z%d,%d\n", to, from, from+to)
			}
		}
	}
	return b.String()
}

func TestLargeTables(t *testing.T) {
	gaps := func(from, to int) bool { return from == 7 && to < 3 }
	m, notes, err := Read(pairs(largeTable, gaps), Selection{})
	if err != nil || len(m.Names) != largeTable-1 || notes[0].String() != "dropped z7 (missing values)" {
		t.Errorf("got %v, %q, %v, want all zones but z7", m.Names, notes, err)
	}
	check(t, pairs(largeTable, gaps), ":z1+z7", "from z1 to z7: the value is missing")
	check(t, pairs(largeTable-1, gaps), "", "from z0 to z7: the value is missing")
	check(t, pairs(largeTable, func(from, to int) bool { return from == to+1 }), "", "the value is missing")
	all := pairs(zones.MaxZones+1, func(int, int) bool { return false })
	check(t, all, "", "101 zones are too many: want at most 100, selected with FILE:ZONE+ZONE")
	check(t, all, ":z100+z2", "rtt:z100=0.09/102;z2=102/0.09", "mirrored")
}

func TestLimits(t *testing.T) {
	for text, want := range map[string]string{
		strings.Repeat("a,b\n", 240_000): "240000 lines are too many: want at most 50000",
		strings.Repeat("a", MaxBytes+1):  "1 MiB",
	} {
		if _, _, err := Read(text, Selection{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

// BenchmarkRefusal reads the slowest known inputs within the limits.
func BenchmarkRefusal(b *testing.B) {
	for name, line := range map[string]string{
		"headings": "aaa,b;c,d\te,f|g,h|i\n", "quotes": `"a","b";"c"|"d"|"e` + "\n", "wide": strings.Repeat("a,b;", 1000) + "\n",
		"numbers": strings.Repeat("1,2;", 1000) + "\n", "tables": ",a,b\na,0,1\nb,1,0\n", "markup": strings.Repeat("*|", 500) + "\n",
		"spaces": "a b 1 ms c 2 Mbps\n", "rows": "a,b" + strings.Repeat(",1", 9) + "\n",
	} {
		text := strings.Repeat(line, min(MaxBytes/len(line), maxLines/strings.Count(line, "\n")))
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				_, _, _ = Read(text, Selection{})
			}
		})
	}
}

// FuzzRead checks that whatever is accepted is written in a form that reads back the same.
func FuzzRead(f *testing.F) {
	f.Add("title\n;São Paulo;b\nsão paulo;-;1,5\nb;\"2 ms\";-\n", "")
	f.Add(page, "#1:fir+oak")
	f.Add(zones.MatrixForm, "")
	f.Add("from to rtt (ms)\n\"New York\" b 40 ms # c\n", "")
	for _, layout := range layouts {
		f.Add(layout[0], "")
	}
	f.Fuzz(func(t *testing.T, text, selection string) {
		s, _ := ParseSelection(selection)
		m, _, err := Read(text, s)
		if err != nil {
			if m, err = zones.ParseMatrix(text); err != nil {
				return
			}
		}
		if again, err := zones.ParseMatrix(m.String()); err != nil || again.String() != m.String() || strings.Contains(m.String(), ",") {
			t.Fatalf("%v is read back as %v, %v", m, again, err)
		}
	})
}
