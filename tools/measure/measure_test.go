package main

import (
	"bytes"
	"context"
	"encoding/csv"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/exit"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// These tests start real servers. They assert data and counts, never timings.

func need(t *testing.T, s *system) {
	t.Helper()
	if _, err := s.installed(); err != nil {
		t.Skipf("%s is not installed: %v", s.name, err)
	}
}

func runOf(t *testing.T, flags string) (*system, *spec.Run) {
	t.Helper()
	o, err := parseArgs(strings.Fields(flags))
	if err != nil {
		t.Fatal(err)
	}
	runs, err := o.system.expand(o.settings)
	if err != nil {
		t.Fatal(err)
	}
	need(t, o.system)
	return o.system, &runs[0]
}

// TestOneCell runs the whole command on contended bank transfers, which have an invariant.
//
// The round trips are counted from the protocols. etcd: a Txn of gets and its ReadIndex round, then a
// commit and its replication. PostgreSQL: two reads and two updates, PREPARE TRANSACTION and COMMIT PREPARED.
func TestOneCell(t *testing.T) {
	for s, want := range map[*system]string{&etcdSystem: "etcd: 4 round trips", &postgresSystem: "2pl-nowait: 6 round trips"} {
		t.Run(s.name, func(t *testing.T) {
			need(t, s)
			t.Parallel()
			dir := t.TempDir()
			flags := s.name + " --workload bank --keys 30 --distribution uniform --network 1ms --duration 2s --warmup 200ms --out " + dir
			if s == &postgresSystem {
				flags += " --workload-param txn-shards=2"
			}
			var out bytes.Buffer
			if code := command(t.Context(), strings.Fields(flags), &out, &out); code != exit.OK || !strings.Contains(out.String(), want) {
				t.Fatalf("exit code %d, want 0 and %q:\n%s", code, want, &out)
			}
			text, _ := os.ReadFile(filepath.Join(dir, resultsFile))
			results, err := reports.ReadJSON(bytes.NewReader(text))
			if err != nil || len(results) != 2 || results[0].Measured != nil || results[1].Measured == nil {
				t.Fatalf("want a predicted and a measured run: %v\n%s", err, text)
			}
			if r := results[1]; r.Committed == 0 || r.AbortedAttempts == 0 || len(r.Checks) != 4 || !strings.HasSuffix(r.Isolation.Found, "serializable") {
				t.Errorf("%d commits, %d aborts, checks %v, isolation %s", r.Committed, r.AbortedAttempts, r.Checks, r.Isolation.Found)
			}
			if again := simulateFile(t, filepath.Join(dir, calibratedFile)); again.Digest != results[0].Digest {
				t.Errorf("%s does not repeat the prediction: %s, not %s", calibratedFile, again.Command, results[0].Command)
			}
		})
	}
}

func simulateFile(t *testing.T, file string) *reports.Result {
	t.Helper()
	text, _ := os.ReadFile(file)
	s := spec.New()
	if err := s.Load(file, text); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Run(t.Context(), runs[0], sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// TestOtherClients covers the remaining clients, and a failover, without a calibration.
func TestOtherClients(t *testing.T) {
	const cell = " --keys 20 --read 0.4 --update 0.2 --rmw 0.4 --distribution uniform --warmup 100ms --duration 1500ms"
	for flags, reason := range map[string]string{
		"etcd --ops 3 --param client=stm --retry immediate":                                  "validation",
		"etcd --ops 3 --fault kill:leader0@300ms --election-timeout 200ms --rpc-timeout 10s": "validation",
		"postgres --ops 3 --protocol postgres --param lock_timeout=20ms":                     "lock-timeout",
		"postgres --ops 6 --protocol postgres --shards 1 --param deadlock_timeout=5ms":       "deadlock",
		"postgres --ops 3 --spec testdata/repeatable-read.yaml":                              "write-conflict",
	} {
		t.Run(flags, func(t *testing.T) {
			s, run := runOf(t, flags+cell)
			t.Parallel()
			predicted, err := sim.Run(t.Context(), *run, sim.Options{})
			if err != nil {
				t.Fatal(err)
			}
			d, err := deploy(t.Context(), s, run)
			if err != nil {
				t.Fatal(err)
			}
			defer d.close()
			r, err := measure(t.Context(), d, time.Millisecond, predicted)
			if err != nil {
				t.Fatal(err)
			}
			if r.Verdict.Failed() || r.Isolation.Transactions == 0 || r.Faulted() != run.Faults().Any() || !run.Faults().Any() && r.Aborts[reason] == 0 {
				t.Errorf("%s %s, %d commits, aborts %v, availability %+v", r.Verdict, r.Why, r.Isolation.Transactions, r.Aborts, r.Availability)
			}
		})
	}
}

// TestSaturate runs batches of statements on contended rows. The command itself compares their round
// trips with the model's, and checks the history. The test is not parallel, because it pins the whole process.
func TestSaturate(t *testing.T) {
	need(t, &postgresSystem)
	if runtime.NumCPU() < 2 {
		t.Skip("it needs two CPUs")
	}
	const flags = "postgres --saturate --pipeline --write-path buffered --keys 20 --ops 2 --read 0.3 --update 0.3 --rmw 0.4" +
		" --distribution uniform --warmup 50ms --duration 200ms"
	var out, progress bytes.Buffer
	if code := command(t.Context(), strings.Fields(flags), &out, &progress); code != exit.OK {
		t.Fatalf("exit code %d:\n%s", code, &progress)
	}
	rows, err := csv.NewReader(&out).ReadAll()
	if err != nil || len(rows) != 2 || !strings.Contains(rows[1][len(rows[1])-1], "--pipeline=true --write-path buffered --shards 1") {
		t.Errorf("got %q (%v), want a header and the run", rows, err)
	}
}

// TestWrongModelIsRefused gives the model buffered writes, and the real client immediate ones.
func TestWrongModelIsRefused(t *testing.T) {
	s, run := runOf(t, "postgres --ops 1 --update 1 --distribution uniform")
	t.Parallel()
	err := withProbe(t.Context(), s, uncontended(run), func(p probe) error {
		p.run = uncontended(run) // the cluster keeps the run that it started with
		p.run.WritePath = "buffered"
		_, err := p.checkRoundTrips(0)
		return err
	})
	if want := "takes 2.00 round trips on the real servers, and 1.00 in"; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %q", err, want)
	}
}

// TestInterruptStopsServers cancels the command as soon as a server has written its log.
func TestInterruptStopsServers(t *testing.T) {
	for _, s := range systems {
		t.Run(s.name, func(t *testing.T) {
			need(t, s)
			dir, err := os.MkdirTemp("", "interrupt-")
			if err != nil || os.Chmod(dir, 0o755) != nil { // the user postgres must enter it
				t.Fatal(err)
			}
			defer os.RemoveAll(dir)
			t.Setenv("TMPDIR", dir)
			ctx, interrupt := context.WithCancel(t.Context())
			go func() {
				for pause(ctx, 10*time.Millisecond) {
					if logs, _ := filepath.Glob(dir + "/*/[ns]3.log"); len(logs) > 0 {
						interrupt()
					}
				}
			}()
			defer interrupt()
			if code := command(ctx, []string{s.name}, io.Discard, io.Discard); code != exit.Interrupt {
				t.Errorf("exit code %d, want %d", code, exit.Interrupt)
			}
			if left, _ := os.ReadDir(dir); len(left) > 0 {
				t.Errorf("files remain: %v", left)
			}
			processes, _ := filepath.Glob("/proc/[0-9]*/cwd")
			for _, link := range processes {
				if cwd, _ := os.Readlink(link); strings.HasPrefix(cwd, dir) {
					t.Errorf("a server remains: %s in %s", link, cwd)
				}
			}
		})
	}
}

// Two requests have 4 and 6 message delays, and each stalls for 300 ms in a different try.
func TestCountDelaysIgnoresStalls(t *testing.T) {
	const ms = time.Millisecond
	near, far := []time.Duration{5 * ms, 7 * ms}, [][]time.Duration{{345 * ms, 67 * ms}, {85 * ms, 427 * ms}}
	if got := countDelays(near, far, 0); got != 5 {
		t.Errorf("got %v delays, want 5", got)
	}
}
