package cli

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/layout"
)

var hintLine = regexp.MustCompile(`(?m)^  (--.*)$`)

func TestUnknownFlagsGetTheNearestSettings(t *testing.T) {
	for typed, want := range map[string]string{
		"--deadlock":            "--param detect=VALUE",
		"--deadlock wound-wait": "--protocol 2pl-woundwait",
		"--cross-shard 0.1":     "--workload-param txn-shards=2 --workload-param remote=0.1",
		"--kill-leader":         "--fault kill:leader0@1s+2s",
		"--retries 3":           "--max-attempts 4",
		"--packet-loss 1%":      "--loss 1%",
		"--hot-keys 0.01":       "--workload-param hot-data=0.01",
		"--long-txns 0.1":       "--classes short:9:ops=4; long:1:ops=40,read=1",
		"--rtt 80ms":            "--network 40ms",
		"--latency 5ms":         "--network 5ms",
		"--skew 0.9":            "--theta 0.9",
		"--zipf 0.9":            "--theta 0.9",
		"--contention high":     "--theta NUMBER",
		"--threads 32":          "--clients 32",
		"--seeds 5":             "--seed 1..5",
		"--runs 5":              "--seed 1..5",
		"--txns 500":            "--requests 500",
		"--time 10s":            "--duration 10s",
		"--rows 100":            "--keys 100",
		"--partitions 4":        "--shards 4",
		"--servers 5":           "--nodes 5",
		"--read_ratio 0.9":      "--read 0.9",
		"--algorithm occ":       "--protocol occ",
		"--plot":                "--figures DIRECTORY",
		"--output results":      "--out DIRECTORY",
		"--config a.yaml":       "--spec FILE",
		"--JSON":                "--format json",

		"--isolation serializable":                     "--protocol postgres --param default_transaction_isolation=serializable",
		"--protocol postgres --isolation serializable": "--param default_transaction_isolation=serializable",
	} {
		_, errs, code := command(panics, "", words(t, "run "+typed)...)
		var hints []string
		for _, match := range hintLine.FindAllStringSubmatch(errs, -1) {
			hints = append(hints, strings.Join(words(t, match[1]), " "))
		}
		_, table, _ := strings.Cut(errs, "\n")
		isTooWide := slices.ContainsFunc(strings.Split(table, "\n"), func(line string) bool { return layout.Width(line) > helpWidth })
		if code != exitBadInput || !slices.Contains(hints, want) || isTooWide {
			t.Errorf("%s: exit %d, want the hint %s:\n%s", typed, code, want, errs)
		}
	}
}

func TestFirstHint(t *testing.T) {
	for typed, want := range map[string]string{ // order: independent cases
		"run --tps 100":             "--rate 100",
		"run --rf 3":                "--replicas 3",
		"run --runtime 10s":         "--duration 10s",
		"test --timeout 5s":         "--time-limit",
		"test 2pl --timeout 5s":     "--time-limit 5s",
		"test aria --timeout 5s":    "--param aria.timeout=VALUE",
		"test --roster a.csv":       "--gradebook",
		"test --rubric a.yaml":      "--assignment",
		"report out --baseline 2pl": "--relative-to",
	} {
		_, errs, _ := command(panics, "", words(t, typed)...)
		_, hints, _ := strings.Cut(errs, "unknown")
		if _, first, _ := strings.Cut(hints, "--"); !strings.HasPrefix("--"+first, want) {
			t.Errorf("%s: want %s first:\n%s", typed, want, errs)
		}
	}
}

func TestNoHintForAnotherProtocol(t *testing.T) {
	if _, errs, _ := command(panics, "", "run", "--protocol", "occ", "--isolation", "serializable"); strings.Contains(errs, "--param") {
		t.Errorf("occ has no such parameter:\n%s", errs)
	}
}

func TestHelpDefinesATopic(t *testing.T) {
	wantOutput(t, "help starvation", exitOK, "It is starved if it is late", "Concepts > Results > Starvation", "simulate list experiments starvation")
	wantOutput(t, "help what is write skew", exitOK, "a cycle with several anti-dependencies")
}

func TestEachErrorOfASpecHasALine(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("a.yaml", []byte("clients: abc\nrf: 3\njobs: 2\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	_, errs, code := command(panics, "", "run", "--spec", "a.yaml")
	want := regexp.MustCompile(`^simulate: a.yaml:1:10: clients: .*\nsimulate: a.yaml:2:1: .* "replicas"\?\nsimulate: a.yaml:3:1: .* as --jobs\n$`)
	if code != exitBadInput || !want.MatchString(errs) {
		t.Errorf("exit %d:\n%s", code, errs)
	}
}
