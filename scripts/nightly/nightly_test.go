package main

import (
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// nights are those of a test: programs that cost a little more each time.
type nights struct {
	t        *testing.T
	dir      string
	simulate string
	matrix   string
	now      time.Time
}

func newNights(t *testing.T) *nights {
	t.Helper()
	n := &nights{t: t, dir: t.TempDir(), now: time.Date(2026, 12, 1, 2, 0, 0, 0, time.UTC)}
	n.simulate = filepath.Join(n.dir, "simulate")
	if text, err := exec.Command("go", "build", "-o", n.simulate, "interleave/cmd/simulate").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, text)
	}
	n.setMatrix("protocol: 2pl\ndistribution: uniform\nreplication: quorum\ncheck: false\nrequests: 300\nseed: [1..4]\n")
	return n
}

func (n *nights) setMatrix(text string) {
	n.t.Helper()
	n.matrix = filepath.Join(n.dir, "matrix.yaml")
	if err := os.WriteFile(n.matrix, []byte(text), 0o600); err != nil {
		n.t.Fatal(err)
	}
}

// night carries out a night with a program whose disks take so long. It returns the report
// and whether something was worse.
func (n *nights) night(fsync string) (string, bool) {
	n.t.Helper()
	// The commands in its results are those of the unchanged program: the disks are in its code.
	report, err := n.script(fmt.Sprintf("set -o pipefail\n'%s' \"$@\" --fsync lognormal:%s,0.3 | sed 's/ --fsync [^ \"]*//'", n.simulate, fsync))
	if err != nil && !errors.Is(err, errWorse) {
		n.t.Fatal(err)
	}
	return report, err != nil
}

// script carries out a night with a program that does what the script says.
func (n *nights) script(text string) (string, error) {
	n.t.Helper()
	program := filepath.Join(n.dir, "program")
	if err := os.WriteFile(program, []byte("#!/usr/bin/env bash\n"+text+"\n"), 0o700); err != nil {
		n.t.Fatal(err)
	}
	n.now = n.now.Add(24 * time.Hour)
	var out strings.Builder
	w := n.work(&out)
	w.program = program
	err := w.run(context.Background())
	return out.String(), err
}

func (n *nights) work(out *strings.Builder) *night {
	return &night{dir: filepath.Join(n.dir, "kept"), matrix: n.matrix, speed: n.matrix, pairs: 1, out: out, now: func() time.Time { return n.now }}
}

func (n *nights) expect(fsync string, worse bool, texts ...string) {
	n.t.Helper()
	report, got := n.night(fsync)
	for _, want := range texts {
		if !strings.Contains(report, want) {
			n.t.Errorf("want %q:\n%s", want, report)
		}
	}
	if got != worse {
		n.t.Errorf("worse %v, want %v:\n%s", got, worse, report)
	}
}

// TestNightsGoOn after everything that can happen to them.
func TestNightsGoOn(t *testing.T) {
	n := newNights(t)
	kept := filepath.Join(n.dir, "kept")
	n.expect("500us", false)

	// Stopped: in its runs, between its files and its line in the history, and in that line.
	for _, dir := range []string{"unfinished/runs-old", "nights/2026-12-02T020000-unknown"} {
		if err := os.MkdirAll(filepath.Join(kept, dir), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(filepath.Join(kept, historyFile+".part"), []byte(`{"time":"2026-12`), 0o600); err != nil {
		t.Fatal(err)
	}
	n.expect("500us", false, "4 runs, identical to the baseline")
	n.expect("5ms", true, "Compared with the baseline, 2026-12-02", "Compared with the previous night, 2026-12-03", "REGRESSION  2pl under uniform keys: throughput")

	// Another is at work.
	k, err := openKeeper(kept)
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := n.work(&out).run(context.Background()); err == nil || !strings.Contains(err.Error(), "locked by another nightly job") {
		t.Errorf("two nights at once: %v", err)
	}
	k.close()
	if len(k.history) != 3 {
		t.Errorf("%d nights in the history, want 3", len(k.history))
	}

	// A changed matrix: what is new has no past, what has gone is not missing.
	n.setMatrix("protocol: [2pl, to]\ndistribution: uniform\nreplication: quorum\ncheck: false\nrequests: 300\nseed: [1..3]\n")
	n.expect("500us", false, "3 of 6 runs are new in the matrix", "6 runs, identical to the baseline")
	n.expect("5ms", true, "REGRESSION  to under uniform keys: throughput")

	n.setMatrix("protocol: occ\ndistribution: uniform\nreplication: quorum\nrequests: 100\n")
	n.expect("500us", true, "no runs in common")

	// Lost results are no reason to say that all is well.
	if err := os.RemoveAll(filepath.Join(kept, "nights")); err != nil {
		t.Fatal(err)
	}
	n.expect("500us", true, "Cannot read the stored results", "accept a new baseline")
	if err := n.work(&out).accept("the disk was lost"); err != nil {
		t.Fatal(err)
	}
	n.expect("500us", false, "1 run, identical to the baseline")
}

// TestRunsBreakDown: a night without all of its runs fails and names them, whatever the other
// runs say, and no night is compared with it.
func TestRunsBreakDown(t *testing.T) {
	n := newNights(t)
	n.expect("500us", false)
	for name, c := range map[string]struct {
		broken  string
		missing int
	}{
		// The program's exit status is that of a run with a result that failed.
		"some":  {`'%s' "$@" --seed 1..3; exit 1`, 1},
		"all":   {`: '%s'; exit 1`, 4},
		"quiet": {`'%s' "$@" --seed 1..2`, 2},
	} {
		_, err := n.script(fmt.Sprintf(c.broken, n.simulate))
		if err == nil || errors.Is(err, errWorse) || strings.Count(err.Error(), "\n  simulate run ") != c.missing || !strings.Contains(err.Error(), "--seed 4") {
			t.Errorf("%s: want %d runs by name: %v", name, c.missing, err)
		}
		for _, file := range []string{"report.txt", "report.md"} {
			if text, _ := os.ReadFile(filepath.Join(n.dir, "kept", file)); !strings.Contains(string(text), "--seed 4") {
				t.Errorf("%s: %s is not of this night: %s", name, file, text)
			}
		}
	}
	k, err := openKeeper(filepath.Join(n.dir, "kept"))
	if err != nil {
		t.Fatal(err)
	}
	k.close()
	if len(k.history) != 1 {
		t.Errorf("%d nights are kept, want the first alone", len(k.history))
	}
	n.expect("500us", false, "4 runs, identical to the baseline")
}

// TestDamagedHistory: where the baseline's line is damaged, each night fails until somebody
// accepts another, and the files of the baseline stay.
func TestDamagedHistory(t *testing.T) {
	n := newNights(t)
	n.expect("500us", false)
	if err := n.work(new(strings.Builder)).accept("as it should be"); err != nil {
		t.Fatal(err)
	}
	history := filepath.Join(n.dir, "kept", historyFile)
	text, err := os.ReadFile(history)
	if err != nil {
		t.Fatal(err)
	}
	first, rest, _ := strings.Cut(string(text), "\n")
	if err := os.WriteFile(history, []byte(first[:len(first)/2]+"\n"+rest), 0o600); err != nil {
		t.Fatal(err)
	}
	n.expect("500us", true, "The baseline is unknown", "accept a new baseline")
	n.expect("500us", true, "The baseline is unknown")
	if kept, _ := os.ReadDir(filepath.Join(n.dir, "kept", "nights")); len(kept) != 3 {
		t.Errorf("%d nights have files, want 3", len(kept))
	}
	if err := n.work(new(strings.Builder)).accept("the disk was full"); err != nil {
		t.Fatal(err)
	}
	n.expect("500us", false, "4 runs, identical to the baseline")
	if err := os.Remove(history); err != nil {
		t.Fatal(err)
	}
	n.expect("500us", true, "The baseline is unknown")
	n.expect("500us", true, "The baseline is unknown")
}

// TestKilledNight: while the runs of a night that was killed go on, no other begins.
func TestKilledNight(t *testing.T) {
	n := newNights(t)
	// The program leaves a process behind, as a killed night leaves the program.
	if _, err := n.script(`sleep 600 > /dev/null 2>&1 & echo $! > '` + n.dir + `/left'; exit 2`); err == nil {
		t.Fatal("a program that fails is no night")
	}
	_, err := n.script("exit 2")
	if text, _ := os.ReadFile(filepath.Join(n.dir, "left")); exec.Command("kill", strings.TrimSpace(string(text))).Run() != nil {
		t.Error("the process that was left behind has ended")
	}
	if err == nil || !strings.Contains(err.Error(), "locked by another nightly job") {
		t.Errorf("a night beside the runs of another: %v", err)
	}
}

// TestPairs: no pair measures nothing.
func TestPairs(t *testing.T) {
	for _, pairs := range []int{0, -3} {
		w := &night{dir: t.TempDir(), pairs: pairs}
		if err := w.run(t.Context()); err == nil || !strings.Contains(err.Error(), "pairs: ") {
			t.Errorf("%d pairs: %v", pairs, err)
		}
	}
}

// TestPageOfNights: every picture is well-formed, however long the history is.
func TestPageOfNights(t *testing.T) {
	for _, count := range []int{1, 2, 40, 200} {
		k := &keeper{dir: t.TempDir()}
		for i := range count {
			e := entry{Time: time.Date(2026, 1, 1+i, 2, 0, 0, 0, time.UTC).Format(time.RFC3339), ID: fmt.Sprint(i), Verdict: "ok", Commit: fmt.Sprintf("%07x", i*7919), Speed: 1 + float64(i%3)/100}
			for j, protocol := range []string{"2pl", "to", "occ", "si"} {
				for _, under := range []string{"uniform keys", "zipfian 0.8 keys"} {
					e.Runs = append(e.Runs, figure{under, protocol, 3600 * (1 - float64(i*j)/1000), 0.1, 9e6 * (1 + float64(i%(j+2))/50)})
				}
			}
			if i%13 == 12 {
				e.Commits = []string{"abc1234 Grant <locks> faster", "def5678 Count what it costs"}
				e.Verdict, e.Findings = "worse", []string{"Compared with the baseline: REGRESSION  occ under uniform keys: throughput"}
			}
			k.history = append(k.history, e)
			if i == 20 {
				k.history = append(k.history, entry{Time: e.Time, ID: e.ID, Commit: e.Commit, Accepted: "locks cost what they cost"})
			}
		}
		if err := k.draw(); err != nil {
			t.Fatal(err)
		}
		page, err := os.ReadFile(k.path(trendFile))
		if err != nil {
			t.Fatal(err)
		}
		pictures := regexp.MustCompile(`(?s)<svg.*?</svg>`).FindAllString(string(page), -1)
		if len(pictures) != 9 { // four in the legend
			t.Errorf("%d nights: %d pictures", count, len(pictures))
		}
		for _, p := range pictures {
			if err := xml.Unmarshal([]byte(p), new(struct{})); err != nil || strings.Contains(p, "NaN") || strings.Contains(p, "Inf") {
				t.Errorf("%d nights: %v: %s", count, err, p)
			}
		}
		if len(page) > 600_000 {
			t.Errorf("%d nights: the page has %d bytes", count, len(page))
		}
	}
}
