// Command planted-bugs measures the power of the checks and the fuzzer. For each bug in bugs.go, or
// each one named, it builds simulate with that bug. The default run must then fail, or else
// `simulate fuzz` must find the bug and shrink it to at most three faults. The source tree is not
// changed. Run it from the repository's root:
//
//	go run ./scripts/planted-bugs [-runs 2000] [-seed 1] [NAME...]
//
// Exit status: 0 all were found, 1 some were not, 2 an error.
package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const maxFaults = 3

func main() {
	runs := flag.Int("runs", 2000, "cases to try for each bug")
	seed := flag.Int("seed", 1, "seed of the cases")
	flag.Parse()
	missed, err := measure(flag.Args(), "fuzz", "--runs", strconv.Itoa(*runs), "--seed", strconv.Itoa(*seed))
	if err != nil {
		fmt.Fprintln(os.Stderr, "planted-bugs:", err)
		os.Exit(2)
	}
	if missed {
		os.Exit(1)
	}
}

// measure prints a line for each selected bug, and reports whether any was missed.
func measure(names []string, fuzzArgs ...string) (missed bool, err error) {
	selected, err := choose(names)
	if err != nil {
		return false, err
	}
	dir, err := os.MkdirTemp("", "planted-bugs")
	if err != nil {
		return false, err
	}
	defer os.RemoveAll(dir)
	fmt.Printf("%-22s %11s %7s  %s\n", "bug", "found by", "faults", "failure")
	for _, b := range selected {
		binary, err := b.build(dir)
		if err != nil {
			return false, fmt.Errorf("%s: %w", b.name, err)
		}
		verdict, err := defaultRunVerdict(binary)
		if err != nil {
			return false, fmt.Errorf("%s: %w", b.name, err)
		}
		if verdict != "" {
			fmt.Printf("%-22s %11s %7d  %s\n", b.name, "default run", 0, verdict)
			continue
		}
		out, err := exec.Command(binary, slices.Concat(fuzzArgs, b.scope())...).Output()
		f, found := parseFinding(string(out))
		switch {
		case found:
			fmt.Printf("%-22s %11s %7d  %s\n", b.name, fmt.Sprint("case ", f.number), f.faults, f.kind)
		case err == nil:
			fmt.Printf("%-22s %11s\n", b.name, "not found")
		default:
			return false, fmt.Errorf("%s: simulate fuzz: %w\n%s", b.name, err, out)
		}
		missed = missed || !found || f.faults > maxFaults
	}
	return missed, nil
}

// scope returns the flags that restrict the fuzzer to the cases in which the bug's code runs.
func (b bug) scope() []string {
	dir, system := path.Split(path.Dir(b.file))
	prefix, _, _ := strings.Cut(b.name, "-")
	switch {
	case b.file == parallelCommit:
		return []string{"--commit", "parallel"}
	case b.file == followerReads:
		return []string{"--read-path", "follower"}
	case b.name == "no-hand-back": // it needs stored procedures, and a node that is cut off from a leader
		return []string{"--protocol", "calvin,aria", "--fault-kinds", "partition,one-way,bridge"}
	case prefix == "tidb", prefix == "slog", prefix == "detock", prefix == "tapir", prefix == "janus": // their directory has several protocols
		return []string{"--protocol", prefix}
	case dir == "txnproto/internal/builtin/systems/", system == "calvin":
		return []string{"--protocol", system}
	default:
		return nil
	}
}

// defaultRunVerdict returns the verdict of the first run of the default comparison that fails, or "".
func defaultRunVerdict(binary string) (string, error) {
	out, err := exec.Command(binary, "run", "--format", "json").Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && bytes.Contains(exit.Stderr, []byte("internal error")) {
		return "panic", nil // an invariant of the engine has caught it
	}
	var results struct{ Runs []struct{ Verdict string } }
	if jsonErr := json.Unmarshal(out, &results); jsonErr != nil {
		return "", fmt.Errorf("simulate run: %w", cmp.Or(err, jsonErr))
	}
	for _, r := range results.Runs {
		if r.Verdict != "ok" {
			return r.Verdict, nil
		}
	}
	return "", err
}

// choose returns the named bugs, or all.
func choose(names []string) ([]bug, error) {
	if len(names) == 0 {
		return bugs, nil
	}
	var selected []bug
	for _, name := range names {
		i := slices.IndexFunc(bugs, func(b bug) bool { return b.name == name })
		if i < 0 {
			var all []string
			for _, b := range bugs {
				all = append(all, b.name)
			}
			return nil, fmt.Errorf("unknown bug %q: want one of %s", name, strings.Join(all, ", "))
		}
		selected = append(selected, bugs[i])
	}
	return selected, nil
}

// apply returns b's file under root, with the bug planted.
func (b bug) apply(root string) (string, error) {
	source, err := os.ReadFile(filepath.Join(root, b.file))
	if err != nil {
		return "", err
	}
	if n := strings.Count(string(source), b.correct); n != 1 {
		return "", fmt.Errorf("%s contains %q %d times: want once", b.file, b.correct, n)
	}
	return strings.Replace(string(source), b.correct, b.faulty, 1), nil
}

// build compiles simulate with the bug into dir, and returns the binary's path.
func (b bug) build(dir string) (string, error) {
	source, err := b.apply(".")
	if err != nil {
		return "", err
	}
	faulty, overlay, binary := filepath.Join(dir, "faulty.go"), filepath.Join(dir, "overlay.json"), filepath.Join(dir, "simulate")
	mapping, err := json.Marshal(map[string]map[string]string{"Replace": {b.file: faulty}})
	if err := errors.Join(err, os.WriteFile(faulty, []byte(source), 0o600), os.WriteFile(overlay, mapping, 0o600)); err != nil {
		return "", err
	}
	if out, err := exec.Command("go", "build", "-overlay", overlay, "-o", binary, "./cmd/simulate").CombinedOutput(); err != nil {
		return "", fmt.Errorf("go build: %w\n%s", err, out)
	}
	return binary, nil
}

// finding is the failure that the fuzzer reports.
type finding struct {
	kind           string
	number, faults int
}

var failedLine = regexp.MustCompile(`FAILED\s+(\S+): case (\d+),\s+(?:without\s+faults|shrunk\s+from\s+\d+\s+faults?\s+to\s+(\d+))`)

func parseFinding(output string) (finding, bool) {
	m := failedLine.FindStringSubmatch(output)
	if m == nil {
		return finding{}, false
	}
	number, _ := strconv.Atoi(m[2]) // the pattern admits only digits
	faults, _ := strconv.Atoi(m[3])
	return finding{m[1], number, faults}, true
}
