package cli

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"log"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// misleadingPrints resemble what a worker, the command and the runtime write.
var misleadingPrints = []string{
	`{"result": {"digest": "printed"}}`, `{"cause": "printed"}`, `{"hung": true}`, `{}`, `"quoted"`,
	"simulate: printed", "panic: printed", "fatal error: out of memory",
}

// earlyLogger has copied os.Stdout before the command starts.
var earlyLogger = log.New(os.Stdout, "", 0)

// printers are the ways in which Go code prints a line.
var printers = []func(string){
	func(s string) { fmt.Println(s) },
	func(s string) { fmt.Fprintln(os.Stderr, s) },
	func(s string) { log.Println(s) },
	func(s string) { earlyLogger.Println(s) },
	func(s string) { print(s + "\n") },
}

// chatty is an engine whose protocol prints. With the seed 8 it then fails, and with 9 it crashes the process.
func chatty(_ context.Context, r spec.Run, _ sim.Options) (*reports.Result, error) {
	runtime.GC() // It must not close a stream.
	if r.Seed == 9 {
		fmt.Fprintln(os.Stderr, "fatal error: out of memory")
		go panic("the engine broke")
		time.Sleep(hangGuard)
	}
	for _, printLine := range printers {
		for _, text := range misleadingPrints {
			printLine(text)
		}
	}
	fmt.Print("an unfinished line ")
	if r.Seed == 8 {
		return nil, errors.New("no luck")
	}
	return fakeResult(r, reports.VerdictOK), nil
}

func runChatty(t *testing.T, args string) (out, errs string, code int) {
	t.Helper()
	cmd, stdout, stderr := start(t, "chatty", t.TempDir(), strings.Fields("run --protocol 2pl,occ --distribution uniform "+args)...)
	_ = cmd.Wait() // The exit code says more.
	return stdout.String(), stderr.String(), cmd.ProcessState.ExitCode()
}

func TestPrintsGoOnlyToStandardError(t *testing.T) {
	for _, jobs := range []string{"1", "2"} {
		out, errs, code := runChatty(t, "--format json --jobs "+jobs)
		results, err := reports.ReadJSON(strings.NewReader(out))
		if code != 0 || err != nil || len(results) != 2 || strings.Contains(out, "printed") {
			t.Fatalf("%s jobs: exit %d with %d results, want 0 with 2: %v\n%s%s", jobs, code, len(results), err, errs, out)
		}
		for _, text := range misleadingPrints {
			if got, want := strings.Count(errs, text+"\n"), 2*len(printers); got != want {
				t.Errorf("%s jobs: standard error has %s %d times, want %d", jobs, text, got, want)
			}
		}
		out, _, _ = runChatty(t, "--format csv --jobs "+jobs)
		if rows, err := csv.NewReader(strings.NewReader(out)).ReadAll(); err != nil || len(rows) < 3 || rows[0][0] != "protocol" {
			t.Errorf("%s jobs: the output is not a table: %v\n%.500s", jobs, err, out)
		}
	}
}

func TestPrintsDoNotHideWhyAWorkerFailed(t *testing.T) {
	for seed, want := range map[string]string{
		"8": "simulate: no luck (simulate run ",
		"9": "simulate: worker process crashed: exit status 2: panic: the engine broke",
	} {
		if _, errs, code := runChatty(t, "--jobs 2 --seed "+seed); code != exitFailed || !strings.Contains(errs, want) {
			t.Errorf("seed %s: exit %d, want %d and %q:\n%s", seed, code, exitFailed, want, errs)
		}
	}
}
