package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

const (
	tinySettings = " --distribution uniform --keys 4 --ops 1 --rmw 1 --shards 1 --requests 40 --warmup 5ms --jobs 1"
	tinyTuning   = "tune --protocol 2pl,occ --clients 4 --vary backoff=30ms --budget 40" + tinySettings
	tinyLimits   = "run --protocol 2pl,occ --clients 2 --seed 1,2 --until p99>8ms" + tinySettings
)

// memoized is sim.Run, but simulates each run only once. It fails once it has executed limit runs, unless that is 0.
type memoized struct {
	results      map[string]*reports.Result
	calls, limit int
}

func (m *memoized) engine() pool.Engine {
	return func(ctx context.Context, r spec.Run, o sim.Options) (_ *reports.Result, err error) {
		if m.calls++; m.limit > 0 && m.calls > m.limit {
			return nil, errors.New("out of time")
		}
		key := fmt.Sprint(r.Identity(), o.RaftModel)
		if m.results[key] == nil {
			if m.results[key], err = sim.Run(ctx, r, o); err != nil {
				return nil, err
			}
		}
		return new(*m.results[key]), nil
	}
}

// want executes a command line, checks its exit code and that it prints each text, and returns its standard output.
func (m *memoized) want(t *testing.T, line string, code int, texts ...string) string {
	t.Helper()
	m.calls = 0
	out, errs, got := command(m.engine(), "", words(t, line)...)
	for _, text := range append(texts, "") {
		if got != code || !strings.Contains(oneLine(out+errs), text) {
			t.Fatalf("%s: exit %d, want %d and %q:\n%s%s", line, got, code, text, out, errs)
		}
	}
	return out
}

func TestPartOfASweepSaysSoInEveryFormat(t *testing.T) {
	t.Chdir(t.TempDir())
	line := "run --protocol 2pl,occ --replication quorum --out kept --part 2/2" + tinySettings
	for _, format := range formats {
		mark := "part 2/2"
		if format.isText() {
			mark = "PART 2/2"
		} else if format == formatJSON {
			mark = `"part": { "index": 2, "count": 2 }`
		}
		wantOutput(t, line+" --metric p99 --format "+string(format), exitOK, mark)
	}
	wantOutput(t, line+" --require p50<1s --html part.html", exitOK)
	if !strings.Contains(fileText(t, "part.html"), `class="question">Only part 2/2 of the runs`) {
		t.Error("the page does not name the part")
	}
	wantOutput(t, "verify kept", exitBadInput, "is unfinished")
}
