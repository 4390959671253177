package cli

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/semver"
	"interleave/internal/testutil/released"
	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

var (
	recordWith = flag.String("record-with", "", "the `executable` of a release, whose commands TestReleasedCommands records")
	recordTo   = flag.String("record-to", "", "the new `file` for the commands of -record-with")
)

// An acceptedCommand is a command that a release did not refuse, with its response.
type acceptedCommand struct {
	Line string // the arguments, none of which contains a space
	Exit int
	Rows []string
}

// TestReleasedCommands gives this build the commands that each release accepted. Each must keep its exit code and its rows.
func TestReleasedCommands(t *testing.T) {
	if *recordWith != "" {
		recordCommands(t, *recordWith, *recordTo)
		return
	}
	earlier := map[string]acceptedCommand{} // by line
	for _, version := range released.Versions(t) {
		if semver.Compare(version, "0.9.0") < 0 {
			continue
		}
		t.Run(version, func(t *testing.T) {
			for i, want := range readCommands(t, version) {
				if !suite.Samples(t, 23, i) || earlier[want.Line].equals(want) {
					continue
				}
				got, errs := want.repeat(t)
				if version == "0.9.0" { // It accepted this default before 2pl had the parameter, and so did not print it.
					for j := range got.Rows {
						got.Rows[j] = strings.Replace(got.Rows[j], " --param 2pl.queue=fifo", "", 1)
					}
				}
				if got.equals(want) {
					earlier[want.Line] = want
				} else if version == "0.10.0" && got.Exit == want.Exit && len(got.Rows) > len(want.Rows) {
					// That release lost the rows in which a swept parameter has no effect. Its version still selects the others.
					got, errs = want.repeat(t, "--defaults", version)
				}
				if !got.equals(want) {
					t.Errorf("simulate %s\ngot exit %d and %q\nwant exit %d and %q\n%s", want.Line, got.Exit, got.Rows, want.Exit, want.Rows, errs)
				}
			}
		})
	}
}

func TestSweepOfParameterWithoutEffect(t *testing.T) {
	const timeouts, readOnly = "--protocol=2pl-timeout --param=lock-timeout=1ms,10ms", "this workload; it needs a workload that writes"
	for _, c := range []struct{ flags, values, reason string }{
		{"--mix=c " + timeouts, "1ms 10ms", readOnly},
		{"--mix=a,c " + timeouts, "1ms 1ms 10ms 10ms", "this workload"},
		{"--protocol=cockroach --param=pipelining=true,false", "true false", "one-phase=true; it needs one-phase=false"},
		{"--read=1 --param=detect=interval --param=detect-interval=1ms,10ms", "1ms 10ms", readOnly},
	} {
		swept := c.flags[strings.LastIndex(c.flags, "--param=")+len("--param="):]
		args := append(strings.Fields(shortCommand("run "+c.flags)), "--format=csv-wide", "--out", t.TempDir(), "--spec=-")
		for range 2 { // The second command finds the directory of the first.
			out, errs, code := command(sim.Run, "figures: none", args...)
			var values []string
			for _, row := range splitLines(out)[1:] {
				cells := strings.Split(row, ",")
				values = append(values, cells[len(cells)-2]) // the last is the outcome
			}
			if code != exitOK || strings.Join(values, " ") != c.values {
				t.Errorf("%s: exit %d and rows with %q, want %s: %s", c.flags, code, values, c.values, errs)
			}
			if subject := swept + " has no effect with "; strings.Count(errs, subject) != 1 || !strings.Contains(errs, subject+c.reason+"\n") {
				t.Errorf("%s: want one note with the reason %q: %s", c.flags, c.reason, errs)
			}
		}
	}
}

func (c acceptedCommand) equals(other acceptedCommand) bool {
	return c.Line == other.Line && c.Exit == other.Exit && slices.Equal(c.Rows, other.Rows)
}

// repeat returns the response of this build. To save time, it simulates only the searches and the commands that failed a
// check, and validates the runs of the others.
func (c acceptedCommand) repeat(t *testing.T, flags ...string) (got acceptedCommand, stderr string) {
	args, engine := append(strings.Fields(c.Line), flags...), sim.Run
	if args[0] == "run" && c.Exit == exitOK {
		engine = func(_ context.Context, r spec.Run, _ sim.Options) (*reports.Result, error) {
			return result(r, "ok"), r.Validate()
		}
	}
	out, stderr, code := command(engine, "", args...)
	return acceptedCommand{c.Line, code, rowsIn(t, out)}, stderr
}

// rowsIn identifies the rows in the JSON of run, tune or sensitivity by their settings, which do not depend on the model.
func rowsIn(t *testing.T, text string) (rows []string) {
	t.Helper()
	var doc struct {
		Runs []struct{ Command string }
		Best []struct {
			Protocol string
			Varied   map[string][]string
		}
		Questions []struct{ Alternatives []struct{ Flags string } }
	}
	if err := json.Unmarshal([]byte(text), &doc); err != nil && text != "" {
		t.Fatalf("%v: %.200s", err, text)
	}
	for _, search := range doc.Best {
		rows = append(rows, fmt.Sprint(search.Protocol, " ", search.Varied))
	}
	for _, question := range doc.Questions {
		for _, alternative := range question.Alternatives {
			rows = append(rows, alternative.Flags)
		}
	}
	slices.Sort(rows) // A search orders its rows by their results.
	for _, run := range doc.Runs {
		rows = append(rows, run.Command)
	}
	return rows
}

func readCommands(t *testing.T, version string) (all []acceptedCommand) {
	stream, err := gzip.NewReader(strings.NewReader(fileText(t, "testdata/releases/"+version+".commands.json.gz")))
	if err == nil {
		err = json.NewDecoder(stream).Decode(&all)
	}
	if err != nil || len(all) == 0 {
		t.Fatalf("read %d commands: %v", len(all), err)
	}
	return all
}

// recordCommands stores the responses of an executable to those of derivedCommands that it accepts.
func recordCommands(t *testing.T, executable, path string) {
	if _, err := os.Stat(path); err == nil || path == "" {
		t.Fatalf("-record-to %q is not allowed: want a file that does not exist", path)
	}
	var accepted []acceptedCommand
	for _, line := range derivedCommands() {
		c := exec.Command(executable, strings.Fields(line)...)
		out, err := c.Output()
		switch code := c.ProcessState.ExitCode(); code {
		case exitOK, exitFailed:
			accepted = append(accepted, acceptedCommand{line, code, rowsIn(t, string(out))})
		case exitBadInput:
			t.Log("refused:", line)
		default:
			t.Errorf("%s: %v", line, err)
		}
	}
	var compressed bytes.Buffer
	stream := gzip.NewWriter(&compressed)
	if err := errors.Join(json.NewEncoder(stream).Encode(accepted), stream.Close()); err != nil {
		t.Fatal(err)
	}
	write(t, path, compressed.String())
}
