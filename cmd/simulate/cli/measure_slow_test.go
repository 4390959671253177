//go:build slow && linux

package cli

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"interleave/sim"
)

func TestMeasureSavesAndExtendsItsResults(t *testing.T) {
	dir, data := t.TempDir(), t.TempDir()
	line := shortMeasurement + "--requests 20 --slices 1 --out real --data-dir " + data
	wantExit(t, launch(t, dir, line+" --clients 2", nil), 0, "2pl measured", "  predicted", "checks passed")
	line += " --clients 2,4"
	wantExit(t, launch(t, dir, line+" --history h.jsonl", nil), 0, "1 of 2 runs stored", "checks passed", "throughput.pdf")
	wantExit(t, launch(t, dir, line, nil), 0, "nothing is left to measure", "2pl measured")
	wantExit(t, launch(t, dir, strings.Replace(line, "--slices 1", "--slices 2", 1), nil), exitBadInput, "slices: 2 differs")
	wantNothingLeft(t, data)
	t.Chdir(dir)
	histories, _ := filepath.Glob("h-*.jsonl")
	for line, want := range map[string]string{
		"report real/results.json":           "is not reproducible",
		"report real/results.json --details": "is not reproducible",
		"measure --require lock_waits<1":     "is not measured on a real cluster",
		"calibrate real/measured.csv":        "Predicted 2 rows",
		"run --spec real/calibrated.yaml":    "checks passed",
		"report real --require throughput>0": "in 2 runs",
		"verify real":                        "identical contents",
		"check " + histories[0]:              "serializable",
		"measure --out real":                 "outside this sweep",
		"measure --listen 127.0.0.1:0":       "key: missing",
	} {
		if out, errs, _ := command(sim.Run, "", strings.Fields(line)...); !strings.Contains(strings.Join(strings.Fields(out+errs), " "), want) {
			t.Errorf("%s: want %q in\n%s%s", line, want, out, errs)
		}
	}
}

// Each command after the first resumes the measurement. Its second run would take hours, so every signal arrives during that run.
func TestMeasureEndsCleanlyAndResumes(t *testing.T) {
	dir, data := t.TempDir(), t.TempDir()
	line := shortMeasurement + "--requests 10 --clients 2 --think 0s,1h --out real --data-dir " + data
	first := ""
	for _, c := range []struct {
		name   string
		node   bool
		signal syscall.Signal
		code   int
		want   []string
	}{
		{"command killed", false, syscall.SIGKILL, -1, nil},
		{"interrupted", false, syscall.SIGINT, exitInterrupt, []string{"1 of 2 runs stored", "interrupted after 1 of 2 runs"}},
		{"node killed", true, syscall.SIGKILL, exitFailed, []string{"1 of 2 runs stored", "signal: killed", "2pl measured", "1 of 2 runs missing"}},
	} {
		t.Log(c.name)
		cmd := launch(t, dir, line, nil)
		awaitTrue(t, "the second run has begun", func() bool {
			return countFiles(dir+"/real/SHA256SUMS") == 1 && countFiles(data+"/*/run*/*/raft.db") == 9
		})
		runs, _ := filepath.Glob(dir + "/real/*.run.json")
		kept := func() string { return fileText(t, runs[0]) + fileText(t, dir+"/real/calibrated.yaml") }
		if first == "" {
			first = kept()
		}
		pid := cmd.Process.Pid
		if c.node {
			pid = nodesIn(data)[0]
		}
		syscall.Kill(pid, c.signal)
		wantExit(t, cmd, c.code, c.want...)
		wantNothingLeft(t, data)
		wantOutput(t, "report "+dir+"/real/results.json --require throughput>0", exitInconclusive, "2pl measured", "missing: --protocol 2pl")
		if kept() != first || countFiles(dir+"/real/previous") > 0 {
			t.Error("the first run or the fit was replaced")
		}
	}
}

func TestJoinNeedsTheKeyAndTheBuild(t *testing.T) {
	dir := t.TempDir()
	writeKeys(t, dir)
	program, _ := os.ReadFile("/proc/self/exe")
	other := filepath.Join(dir, "other")
	if err := os.WriteFile(other, append(program, 0), 0o700); err != nil {
		t.Fatal(err)
	}
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	free.Close()
	join := "join " + free.Addr().String() + " --key "
	cmd := launch(t, dir, shortMeasurement+"--requests 10 --nodes 1 --replicas 1 --key right --listen "+free.Addr().String(), nil)
	wantExit(t, launch(t, dir, join+"wrong", nil), exitFailed, "it has another key")
	wantExit(t, launch(t, dir, join+"right", func(c *exec.Cmd) { c.Path = other }), exitFailed, "a copy of the same executable")
	wantExit(t, launch(t, dir, join+"right", nil), 0)
	wantExit(t, cmd, 0, "does not have the key", "refused a node", "checks passed")
}
