package spec

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"
)

func expandPairs(settings string) (*Spec, []Run, error) {
	s := New()
	for pair := range strings.FieldsSeq("protocol=2pl " + settings) {
		name, value, _ := strings.Cut(pair, "=")
		if err := s.Set(name, value); err != nil {
			return s, nil, err
		}
	}
	runs, err := s.Expand()
	return s, runs, err
}

func TestPhasesHaveOneCanonicalForm(t *testing.T) {
	const want = "calm:2s;sale:1.5s:theta=0.99,think=uniform:1ms,3ms,read=0.2"
	for _, file := range []string{
		`phases: "calm:2000ms:; sale : 1.5 s : Theta = .99, think=uniform:1ms,3ms, read=20%;"`,
		"phases:\n  - calm:2s\n  - sale:1.5s:theta=0.99,think=uniform:1ms,3ms,read=0.2",
		"phases:\n  - {name: calm, duration: 2s}\n  - name: sale\n    duration: 1500ms\n    theta: 0.99\n    think: uniform:1ms,3ms\n    read: 0.2",
		"phases: |\n  calm:2s\n  sale:1.5s:theta=0.99,think='uniform:1ms,3ms',read=0.2\n",
	} {
		for range 2 { // The second time, it is the printed spec.
			s := New()
			if err := s.Load("s.yaml", []byte(file)); err != nil {
				t.Fatalf("%s: %v", file, err)
			}
			runs, err := s.Expand()
			if err != nil || runs[0].Get("phases") != want || runs[0].Duration != 3500*time.Millisecond {
				t.Fatalf("%s: %q, %v", file, s.Get("phases"), err)
			}
			file = s.YAML()
			stored, _ := json.Marshal(runs[0])
			var read Run
			if err := json.Unmarshal(stored, &read); err != nil || read.Command() != runs[0].Command() {
				t.Errorf("the JSON gives %s: %v", read.Command(), err)
			}
		}
	}
}

func TestPhaseNamesMayHaveCombiningMarks(t *testing.T) {
	if err := New().Set("phases", "cafe\u0301:1s;बिक्री:1s;ลดราคา:1s"); err != nil {
		t.Error(err)
	}
}

func TestPhaseHasTheRunsOtherSettings(t *testing.T) {
	for _, c := range []struct{ settings, setting, first, second string }{
		{"theta=0.3 phases=a:1s;b:1s:theta=0.9", "theta", "0.3", "0.9"},
		{"phases=a:1s:theta=0.9;b:1s", "distribution", "zipfian", "zipfian"},
		{"distribution=uniform theta=0.4 phases=a:1s;b:1s:distribution=zipfian", "theta", "0.4", "0.4"},
		{"phases=a:1s;b:1s:clients=100", "clients", "24", "100"},
		{"phases=a:1s:rate=50;b:1s:rate=100", "rate", "50", "100"},
		{"mix=a phases=a:1s;b:1s:read=0.1", "mix", "a", ""},
		{"read=0.9 phases=a:1s;b:1s:mix=b", "read", "0.9", ""},
		{"workload=tpcc phases=a:1s;b:1s:transactions=new-order=1,payment=2,clients=3", "workload-param", "", "transactions=new-order=1,payment=2"},
		{"classes=x:1;y:1 phases=a:1s;b:1s:classes='x:1:ops=2,read=1;y:3'", "classes", "x:1;y:1", "x:1:ops=2,read=1;y:3"},
	} {
		_, runs, err := expandPairs(c.settings)
		if err != nil {
			t.Errorf("%s: %v", c.settings, err)
			continue
		}
		p := periodsOf(&runs[0])
		if first, second := p[0].Run.Get(c.setting), p[1].Run.Get(c.setting); first != c.first || second != c.second {
			t.Errorf("%s: %s is %q and %q", c.settings, c.setting, first, second)
		}
	}
}

func TestPhasesAreRefusedWithTheReason(t *testing.T) {
	var many []string
	for i := range maxPhases + 1 {
		many = append(many, fmt.Sprintf("p%d:1ms", i))
	}
	for settings, want := range map[string]string{
		"phases=" + strings.Join(many, ";"): "1001 phases are too many: want at most 1000",
		"phases=calm":                       "want NAME:DURATION",
		"phases=a.b:1s":                     "names of at most 40 letters",
		"phases=a:2":                        `phase a: the duration "2" is not allowed`,
		"phases=a:1s;a:1s":                  "used twice",
		"phases=a:1s:ops=1,ops=2":           "ops is given twice",
		"phases=a:1s:thetta=1":              `did you mean "theta"`,
		"phases=a:1s:theta=0.3,0.9":         `"0.3,0.9" is not allowed`,
		"phases=a:1s:theta":                 "want SETTING=VALUE",
		"phases=a:1s:classes='x:1":          "quote is not closed",
		"phases=a:1s:classes=x:1:ops=2":     "in single quotes",
		"phases=a:1s:shards=2":              "shards cannot change during a run",
		"phases=a:1s;b:1s:keys=50":          "phase b: keys=50 cannot be set, because it would change the number of rows",
		"phases=a:1s:warehouses=2":          "workload ycsb has no parameter warehouses",
		"phases=a:1s:read=0.9,update=0.9":   "phase a: workload ycsb: the operation fractions",
		"phases=a:1s;b:1s:rate=5":           "closed loop into an open one",
		"phases=a:1s:multi-home=0.5":        "home regions",
		"phases=a:1s:clients=peak":          "want an integer",
		"phases=a:1s:weight.x=1":            "no mix of classes",

		"classes=x:1;y:1 phases=a:1s:weight.z=1":                        `class "z" is unknown`,
		"classes=x:1;y:1 phases=a:1s:weight.x=0,weight.y=0":             "every class has the weight 0",
		"classes=x:1;y:1 dedicated-clients=true phases=a:1s:weight.x=2": "divides the clients once",
		"distribution=uniform phases=a:1s:theta=0.9":                    "theta has no effect with distribution uniform",
		"distribution=latest phases=a:1s:hot-offset=0.5":                "has no fixed hot keys",
		"rate=5 phases=a:1s:rate=0":                                     "cannot become a closed one",
		"rate=5 phases=a:1s:think=1s":                                   "want rate",
		"retry-buffer=4 phases=a:1s;b:1s:clients=2":                     "retry-buffer",
		"duration=3s phases=a:1s":                                       "make the run last 1s",
		"requests=50 phases=a:1s":                                       "make the run last 1s",
		"clients=peak phases=a:1s":                                      "peak cannot be used with phases",
		"workload=queue phases=a:1s":                                    "fixed set of requests",
		"sql=tpcb-like phases=a:1s:scale=2":                             "loaded once",
	} {
		if _, _, err := expandPairs(settings); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.80s: %v, want %q", settings, err, want)
		}
	}
}

func TestNotesOnPhases(t *testing.T) {
	for settings, want := range map[string]string{
		"ops=3 phases=a:1s:ops=1;b:1s:ops=2":                         "ops 3 has no effect, because every phase sets it",
		"phases=a:1s;b:1s:scan-length-max=5":                         "scan-length-max has no effect in phase b",
		"workload-param=scan-length-max=5 phases=a:1s;b:1s:scan=0.5": "",
	} {
		s, _, err := expandPairs(settings)
		if notes := strings.Join(s.Notes(), "\n"); err != nil || !strings.Contains(notes, want) || want == "" && notes != "" {
			t.Errorf("%s: %q, %v; want %q", settings, notes, err, want)
		}
	}
}

func TestEveryTakesCountsAndDurations(t *testing.T) {
	_, runs, err := expandPairs("distribution=moving-hotspot workload-param=every=1k,10..20:10,0.5s")
	var got []string
	for i := range runs {
		got = append(got, runs[i].WorkloadParam["every"])
	}
	if err != nil || strings.Join(got, " ") != "1000 10 20 500ms" {
		t.Errorf("%q, %v", got, err)
	}
}
