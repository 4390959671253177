package zones

import (
	"strings"
	"testing"
)

func TestReadCSV(t *testing.T) {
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
		if m, err := ReadCSV(c[0]); err != nil || m.String() != c[1] {
			t.Errorf("%s: got %v, %v, want %s", name, m, err, c[1])
		}
	}
}

func TestReadCSVNamesTheCell(t *testing.T) {
	for text, want := range map[string]string{
		",a,b\na,0,\nb,5,0":                        "line 2, row a, column b: the value is missing",
		",a,b\na,0.1,5\nb,5":                       "line 3, row b, column b: the value is missing",
		",a,b\na\nb,5,0":                           "line 2, row a, column a: the value is missing",
		",a,b\na,0,5\nb,−5,0":                      `line 3, row b, column a: "-5" is negative`,
		",a,b\na,0,n/a\nb,5,0":                     `line 2, row a, column b: "n/a" is not a number`,
		",a,b\na,0,NaN\nb,5,0":                     `"NaN" is not a number`,
		",a,b\na,0,5 s\nb,5,0":                     `"5 s" is not a number`,
		",a,b\na,0,5\nb,0,0":                       `row b, column a: "0" is out of range`,
		",a,b\na,0,1e999\nb,5,0":                   `"1e999" is out of range`,
		",a,b\na,0,5,5\nb,5,0":                     `line 2, row a, column 4: "5" has no zone name above it`,
		";a;b\na;0,1;1.200\nb;5;0,1":               `row a, column b: "1.200" is ambiguous`,
		";a;b\na;0;1.200\nb;900;0":                 `row a, column b: "1.200" is ambiguous`,
		",a,b\na,0,\"1,200\"\nb,900,0":             `row a, column b: "1,200" is ambiguous`,
		",a,b\na,0,5":                              "row b is missing",
		",a,b\na,0,5\nc,5,0":                       `line 3: row "c" has no column`,
		",a,b\na,0,5\nA,5,0":                       "line 3: row a repeats line 2",
		",a,A\na,0,5":                              "line 1, column 3: zone a is repeated",
		",a,all\na,0,5\nall,5,0":                   `"all" is reserved`,
		"c,b,a,zone\n7,5,0,a\n6,0,5,b\n0,6,7,c":    "no matrix found",
		"0,10,20\n10,0,30\n20,30,0":                "no matrix found",
		",10,20\n10,,30\n20,30,":                   "no matrix found",
		"0,1,2\n1,0,3\n2,3,0":                      "no matrix found",
		"from,to,rtt\na,b,10\nb,a,10":              "no matrix found",
		"RTT (s),a,b\na,0,0.08\nb,0.08,0":          `line 1: "RTT (s)" names another unit`,
		"rtt_us,a,b\na,90,900\nb,900,90":           "names another unit",
		"Ping in microseconds\n,a,b\na,0,9\nb,9,0": "line 1: \"Ping in microseconds\" names another unit",
		"One-way (ms),a,b\na,0,9\nb,9,0":           "names one-way times",
		"a;by\na;ping":                             "no matrix found",
		"a,0,5\nb,5,0":                             "no matrix found",
		"":                                         "no matrix found",
	} {
		if _, err := ReadCSV(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

// FuzzMatrix checks that whatever either reader accepts is written in a form that reads back the same.
func FuzzMatrix(f *testing.F) {
	f.Add("title\n;São Paulo;b\nsão paulo;-;1,5\nb;\"2 ms\";-\n")
	f.Add(MatrixForm)
	f.Fuzz(func(t *testing.T, text string) {
		for _, read := range []func(string) (Matrix, error){ReadCSV, ParseMatrix} {
			m, err := read(text)
			if err != nil {
				continue
			}
			if again, err := ParseMatrix(m.String()); err != nil || again.String() != m.String() || strings.Contains(m.String(), ",") {
				t.Fatalf("%v is read back as %v, %v", m, again, err)
			}
		}
	})
}
