package cli

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// blindWrites runs a workload that writes value and never reads it, so the value affects no
// event. It stores the results in name.json and the trace in name.trace.
func blindWrites(t *testing.T, name string, value int) *reports.Result {
	t.Helper()
	write(t, "schema.sql", "create table t (id int primary key, n int, s text);\ninsert into t values (1, 0, 'a');")
	write(t, "set.sql", fmt.Sprintf("update t set n = %d where id = 1;", value))
	var trace strings.Builder
	traced := func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		o.Trace = &trace
		return sim.Run(ctx, r, o)
	}
	out, errs, _ := command(traced, "", strings.Fields("run --sql set.sql --schema schema.sql --protocol 2pl --replication quorum --clients 1 --warmup 0s --requests 20 --jobs 1 --format json")...)
	results, err := reports.ReadJSON(strings.NewReader(out))
	if err != nil {
		t.Fatal(err, errs)
	}
	write(t, name+".json", out)
	write(t, name+".trace", trace.String())
	return results[0]
}

func TestPlantedValueChangeIsFound(t *testing.T) {
	t.Chdir(t.TempDir())
	base, planted := blindWrites(t, "base", 10), blindWrites(t, "planted", 13)
	blindWrites(t, "same", 10)
	if base.Digest != planted.Digest {
		t.Fatal("the planted change must leave the digest unchanged")
	}
	text, err := os.ReadFile("base.json")
	if err != nil {
		t.Fatal(err)
	}
	write(t, "legacy.json", regexp.MustCompile(`"value_digest": "\w+",`).ReplaceAllString(string(text), ""))
	for _, c := range []struct {
		args, want string
		code       int
	}{
		{"base.json same.json", "1 run, identical to the baseline", exitOK},
		{"base.json planted.json", "Written values differ in 1 run", exitFailed},
		{"base.json planted.json --format junit", "<failure", exitFailed},
		{"legacy.json planted.json", "Written values were not compared for 1 run", exitOK},
		{"planted.json legacy.json", "Written values were not compared for 1 run", exitOK},
	} {
		out, errs, code := command(sim.Run, "", strings.Fields("compare --exact "+c.args)...)
		if code != c.code || !strings.Contains(out, c.want) {
			t.Errorf("%s: exit %d, want %d and %q:\n%s%s", c.args, code, c.code, c.want, out, errs)
		}
	}
	// verify shows the first line in which the traces differ.
	if !strings.Contains(fileText(t, "base.trace"), `value 1,10,"a"`) || !strings.Contains(fileText(t, "planted.trace"), `value 1,13,"a"`) {
		t.Error("the traces do not have the written values")
	}
}

func TestVerifyDirectoryUsesTheValueDigest(t *testing.T) {
	for _, c := range []struct {
		stored, want string
		code         int
	}{
		{"", "written values were not compared for 1 run", exitOK},
		{"0123", "written values differ (value digest)\n  stored: 0123", exitFailed},
	} {
		t.Chdir(t.TempDir())
		other := func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
			res, err := sim.Run(ctx, r, o)
			if res != nil {
				res.ValueDigest = c.stored
			}
			return res, err
		}
		if _, errs, code := command(other, "", strings.Fields("run --protocol 2pl --distribution uniform --replication quorum --warmup 0s --requests 50 --jobs 1 --out kept")...); code != exitOK {
			t.Fatal(errs)
		}
		out, errs, code := command(sim.Run, "", "verify", "--parallel", "1", "kept")
		if code != c.code || !strings.Contains(out+errs, c.want) {
			t.Errorf("exit %d, want %d and %q:\n%s%s", code, c.code, c.want, out, errs)
		}
	}
}
