package spec

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/workloads"
)

func TestDeadlines(t *testing.T) {
	w := &workloads.FuncWorkload{Names: []string{"short", "long"}}
	for setting, want := range map[string]string{
		"": "[] <nil>", "long=0": "[] <nil>", "200ms": "[200ms 200ms]", "long=1s": "[0s 1s]",
		"long = 1s, others=50ms": "[50ms 1s]",
		"others=50ms,long=none":  "[50ms 0s]",
		"lnog=1s":                `class "lnog" is unknown`,
		"long=1s,50ms":           `"50ms" is not allowed`,
		"long=1s,long=2s":        "given twice",
		"200":                    `"200" is not allowed`,
		"-1s":                    `"-1s" is not allowed`,
	} {
		r := Run{Deadline: setting}
		if got := fmt.Sprint(r.Traffic().Deadlines(w)); !strings.Contains(got, want) {
			t.Errorf("%q gives %s, want %s", setting, got, want)
		}
	}
}

func TestDeadlineSweeps(t *testing.T) {
	for text, want := range map[string][]string{
		"0,0.1s,200ms":            {"", "100ms", "200ms"},
		"[none, 1s]":              {"", "1s"},
		"transfer=1s,others=0.5s": {"transfer=1s,others=500ms"},
	} {
		file := "protocol: 2pl\nworkload: bank\ndistribution: uniform\ndeadline: " + text
		for range 2 { // as given, and as printed
			s := New()
			if err := s.Load("s.yaml", []byte(file)); err != nil {
				t.Fatal(err)
			}
			runs, err := s.Expand()
			var got []string
			for _, r := range runs {
				got = append(got, r.Deadline)
			}
			if !slices.Equal(got, want) {
				t.Errorf("%s gives %q, %v", text, got, err)
			}
			file = s.YAML()
		}
	}
}

func TestARunWithFaultsIsDrawnOverTime(t *testing.T) {
	const surge = "rate: 100\nfault: surge=3:clients@2s+1s\n"
	for file, want := range map[string]bool{surge: true, surge + "figures: aborts": false, "rate: 100": false, "fault: crash:n1@2s": true} {
		s := New()
		if err := s.Load("s.yaml", []byte(file)); err != nil || slices.Contains(s.Figures(), "over-time") != want {
			t.Errorf("%q has the figures %v, %v", file, s.Figures(), err)
		}
	}
}

// Each of 24 clients causes three messages of 5 µs, which 12 CPUs share.
func TestShortestDeadlineOfAClosedLoop(t *testing.T) {
	w := &workloads.FuncWorkload{Names: []string{"short", "long"}}
	for deadline, allowed := range map[string]bool{"29us": false, "30us": true, "short=1us": true} {
		r := Run{Deadline: deadline, Clients: 24, Machines: 3, Shards: 3, CPUs: 4, CPUMessage: 5 * time.Microsecond}
		if err := checkDeadlines(&r, w); (err == nil) != allowed {
			t.Errorf("%s: %v", deadline, err)
		}
	}
}

func TestShortestDeadlineWhateverTheCosts(t *testing.T) {
	const free, classes = "cpus: 0, network: 0s, cpu-op: 0s, ", "classes: 'a:1:ops=1;b:1:ops=2', deadline: a=1ns"
	for settings, want := range map[string]string{
		"cpus: 0, deadline: 1ns":                 "10µs",
		"cpus: 0, deadline: 10us":                "",
		"cpu-message: 0s, deadline: 9us":         "10µs",
		"cpus: 0, deadline: 1ns, think: 4us":     "6µs",
		"deadline: 1ns, think: [1ms, 0s]":        "refused: 30µs",
		"deadline: 20us, cpus: [0, 4]":           "refused: 30µs",
		"deadline: 39us, network: 100ms":         "40µs",
		"version: 0.9.0, cpus: 0, deadline: 5us": "10µs",
		"deadline: 1ns, rate: 100":               "",
		free + "deadline: 999ns":                 "1µs",
		free + "deadline: 1us":                   "",
		free + "attempt-timeout: 1ns":            "refused: 1µs",
		classes:                                  "",
		classes + ", dedicated-clients: true":    "10µs",
	} {
		s := New()
		err := s.Load("s.yaml", []byte("{protocol: 2pl, "+settings+"}"))
		if err == nil {
			_, err = s.Expand()
		}
		got := strings.Join(s.Notes(), "\n")
		if err != nil {
			got = err.Error()
		}
		least, refused := strings.CutPrefix(want, "refused: ")
		if (err != nil) != refused || strings.Contains(got, "at least "+least) != (want != "") {
			t.Errorf("%s: got %q and the error %v, want a minimum of %q", settings, got, err, want)
		}
	}
}
