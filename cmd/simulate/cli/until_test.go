package cli

import (
	"context"
	"encoding/json"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// loaded has a p99 latency that follows the load: as many milliseconds as there are clients,
// three times as many under to; in an open loop a commit for each arrival, up to 700/s.
func loaded(n *atomic.Int64) pool.Engine {
	return func(_ context.Context, r spec.Run, _ sim.Options) (*reports.Result, error) {
		n.Add(1)
		out := fakeResult(r, reports.VerdictOK)
		out.WindowNS, out.Committed, out.Throughput = 1e9, uint64(min(r.Rate, 700)), 100*float64(r.Clients)
		out.Unfinished = uint64(r.Rate) - out.Committed
		out.Latency.P99NS = int64(r.Clients) * 1e6
		if r.Protocol == "to" {
			out.Latency.P99NS *= 3
		}
		return out, nil
	}
}

func TestUntil(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct{ args, want string }{
		{"--until p99>50ms", "2pl 50 clients 5,000/s 50.0 ms ± 0 51 p99 is 51.0 ms to 16 clients 1,600/s 48.0 ms ± 0 17 p99 is 51.0 ms"},
		{"--until p99>50ms --seed 1..3 --clients 3000", "2pl 50 clients 5,000/s 50.0 ms ± 0 51 p99 is 51.0 ms to 16 clients 1,600/s 48.0 ms ± 0 17 p99 is 51.0 ms"},
		{"--until p99>1ms", "2pl 1 client 100/s 1.00 ms ± 0 2 p99 is 2.00 ms to none – – 1 p99 is 3.00 ms"},
		{"--until p99>5000s", "2pl 100000 clients 10,000,000/s – not tried; at the highest load, p99 is 100 s"},
		{"--until starved>10% --rate 50", "2pl 775 arrivals/s 2,400/s 0% ± 0% 787 saturated at 700/s"},
	} {
		var n atomic.Int64
		args := append([]string{"--protocol", "2pl,to", "--distribution", "uniform", "--jobs", "1"}, strings.Fields(c.args)...)
		out, errs, code := command(loaded(&n), "", args...)
		if code != 0 || errs != "" || !strings.Contains(strings.Join(strings.Fields(out), " "), c.want) || n.Load() > 100 {
			t.Errorf("%s: exit %d after %d runs: %s%s", c.args, code, n.Load(), errs, out)
		}
	}
}

// TestUntilKeepsEveryRun: the search is one of runs, which are there the next time.
func TestUntilKeepsEveryRun(t *testing.T) {
	t.Chdir(t.TempDir())
	args := []string{"--protocol", "2pl,to", "--distribution", "uniform", "--jobs", "1", "--until", "p99 > 50ms", "--out", "kept", "--format", "json"}
	var first, again atomic.Int64
	var replays int64
	want, _, _ := command(func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		if !o.RaftModel {
			replays++
		}
		return loaded(&first)(ctx, r, o)
	}, "", args...)
	got, errs, code := command(loaded(&again), "", args...)
	stored, _ := filepath.Glob("kept/*.run.json")
	if got != want || replays == 0 || replays > 3 || code != 0 || errs != "" || again.Load() != 0 || int64(len(stored)) != first.Load()-replays {
		t.Errorf("exit %d after %d and %d runs: %s%s", code, first.Load(), again.Load(), errs, got)
	}
}

// limitsOf returns the limits in the JSON of a command.
func limitsOf(t *testing.T, engine pool.Engine, args ...string) []result.LoadLimit {
	t.Helper()
	out, errs, code := command(engine, "", append(args, "--format", "json")...)
	var file result.File
	if err := json.Unmarshal([]byte(out), &file); err != nil || code != 0 {
		t.Fatalf("exit %d, %v: %s", code, err, errs)
	}
	return file.Limits
}

func TestUntilHasItsLimitsInJSON(t *testing.T) {
	limits := limitsOf(t, loaded(new(atomic.Int64)), "--protocol", "to", "--distribution", "uniform", "--ops", "2,4", "--until", "p99 > 50ms")
	if len(limits) != 2 {
		t.Fatalf("limits %+v, want one for each value of ops", limits)
	}
	l := limits[1]
	if l.Protocol != "to" || l.Settings["ops"] != "4" || l.Setting != "clients" || l.Load != 16 || l.TooHigh != 17 || !l.Confirmed ||
		len(l.Commands) != 5 || len(l.Figures) != 1 || l.Figures[0].Mean.Mean != 48e6 {
		t.Errorf("limit %+v, want 16 clients with a p99 of 48 ms on 5 seeds", l)
	}
}

// The fresh seeds of to have more latency, so they decide which of its loads is too high. The given seed decides for 2pl.
func TestReportShowsTheStoredLimits(t *testing.T) {
	t.Chdir(t.TempDir())
	engine := func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		out, err := loaded(new(atomic.Int64))(ctx, r, o)
		if r.Protocol == "to" && r.Seed > 1 {
			out.Latency.P99NS += 10e6
		}
		return out, err
	}
	want, errs, _ := command(engine, "", words(t, "run --protocol 2pl,to --distribution uniform --jobs 1 --until p99>50ms --out kept")...)
	if !strings.Contains(oneLine(want), "51 p99 is 51.0 ms to 13 clients 1,300/s 49.0 ms ± 0 14 p99 is 52.0 ms") {
		t.Fatal(want, errs)
	}
	for _, path := range []string{"kept", "kept/limits.json"} {
		if got := reportOf(t, path); got != want {
			t.Errorf("%s: got\n%swant\n%s", path, got, want)
		}
	}

	stored := fileText(t, "kept/limits.json")
	write(t, "kept/limits.json", strings.ReplaceAll(stored, `"too_high_commands"`, `"unknown"`))
	if got := reportOf(t, "kept"); got != want {
		t.Errorf("as release 0.11 stored it: got\n%swant\n%s", got, want)
	}

	// A search for this condition would ask for other runs.
	write(t, "kept/limits.json", stored)
	write(t, "kept/limits-request.json", strings.Replace(fileText(t, "kept/limits-request.json"), "50ms", "90ms", 1))
	wantOutput(t, "report kept", exitOK, "p99 > 90ms", "to 13 clients")

	write(t, "kept/limits.json", strings.Replace(stored, "--seed 6", "--seed 66", 1))
	wantOutput(t, "report kept", exitBadInput, "limit 1: a run at the load 50 is not stored")
}
