//go:build slow && linux

package cli

import (
	"bytes"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"interleave/sim"
)

// shortMeasurement tolerates the stalls of a busy machine.
const shortMeasurement = "measure --protocol 2pl --distribution uniform --jobs 1 --warmup 0s --failure-detection --election-timeout 10s "

func wantExit(t *testing.T, cmd *exec.Cmd, code int, want ...string) {
	t.Helper()
	defer time.AfterFunc(2*time.Minute, func() { cmd.Process.Kill() }).Stop()
	cmd.Wait()
	output := fmt.Sprint(cmd.Stdout, cmd.Stderr)
	if cmd.ProcessState.ExitCode() != code {
		t.Fatalf("%v: %v, want exit status %d\n%s", cmd.Args, cmd.ProcessState, code, output)
	}
	for _, w := range want {
		if !strings.Contains(output, w) {
			t.Errorf("%v: want %q in\n%s", cmd.Args, w, output)
		}
	}
}

// launch starts the command, after an optional change.
func launch(t *testing.T, dir, line string, change func(*exec.Cmd)) *exec.Cmd {
	t.Helper()
	cmd, _, _ := prepare(t, "", dir, strings.Fields(line)...)
	if change != nil {
		change(cmd)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cmd.Process.Kill() })
	return cmd
}

// nodesIn returns the node processes that write in a test's own directory.
func nodesIn(dir string) (pids []int) {
	files, _ := filepath.Glob("/proc/[0-9]*/cmdline")
	for _, file := range files {
		if line, _ := os.ReadFile(file); bytes.HasPrefix(line, []byte("simulate\x00join\x00")) && bytes.HasSuffix(line, []byte(dir+"\x00")) {
			pid, _ := strconv.Atoi(filepath.Base(filepath.Dir(file)))
			pids = append(pids, pid)
		}
	}
	return pids
}

func within2Minutes(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !holds(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("still waiting for %s", what)
		}
	}
}

func countFiles(pattern string) int {
	files, _ := filepath.Glob(pattern)
	return len(files)
}

func wantNothingLeft(t *testing.T, data string) {
	t.Helper()
	within2Minutes(t, "the nodes and their files to disappear", func() bool { return len(nodesIn(data))+countFiles(data+"/*") == 0 })
}

func TestMeasureSavesItsResults(t *testing.T) {
	dir, data := t.TempDir(), t.TempDir()
	line := shortMeasurement + "--requests 20 --clients 2,4 --out real --history h.jsonl --data-dir " + data
	wantExit(t, launch(t, dir, line, nil), 0, "2pl measured", "  predicted", "checks passed", "throughput.pdf")
	wantNothingLeft(t, data)
	t.Chdir(dir)
	histories, _ := filepath.Glob("h-*.jsonl")
	for line, want := range map[string]string{
		"report real/results.json":           "is not reproducible",
		"report real/results.json --details": "is not reproducible",
		"measure --require lock_waits<1":     "is not measured on a real cluster",
		"calibrate real/measured.csv":        "Predicted 2 rows",
		"run --spec real/calibrated.yaml":    "checks passed",
		"verify real":                        "identical contents",
		"check " + histories[1]:              "serializable",
		"measure --out real":                 "outside this sweep",
		"measure --listen 127.0.0.1:0":       "key: missing",
	} {
		if out, errs, _ := command(sim.Run, "", strings.Fields(line)...); !strings.Contains(strings.Join(strings.Fields(out+errs), " "), want) {
			t.Errorf("%s: want %q in\n%s%s", line, want, out, errs)
		}
	}
}

func TestMeasureResumes(t *testing.T) {
	dir := t.TempDir()
	line := shortMeasurement + "--duration 2s --slices 1 --clients 2,4 --out real"
	cmd := launch(t, dir, line, nil)
	within2Minutes(t, "the first run", func() bool { return countFiles(dir+"/real/*.run.json") == 1 })
	cmd.Process.Signal(syscall.SIGINT)
	wantExit(t, cmd, exitInterrupt, "interrupted after 1 of 2 runs")
	report := "report " + dir + "/real/results.json --require throughput>0"
	wantOutput(t, report, exitInconclusive, "missing: --protocol 2pl --distribution uniform --clients 4")

	runs, _ := filepath.Glob(dir + "/real/*.run.json")
	kept := func() string { return fileText(t, runs[0]) + fileText(t, dir+"/real/calibrated.yaml") }
	before := kept()
	wantExit(t, launch(t, dir, line, nil), 0, "1 of 2 runs stored")
	wantExit(t, launch(t, dir, line, nil), 0, "nothing is left to measure", "2pl measured")
	wantExit(t, launch(t, dir, strings.Replace(line, "--slices 1", "--slices 2", 1), nil), exitBadInput, "slices: 2 differs")
	if kept() != before || countFiles(dir+"/real/previous") > 0 {
		t.Error("the first run or the fit was replaced")
	}
	wantOutput(t, report, exitOK, "in 2 runs")
	wantOutput(t, "verify "+dir+"/real", exitOK, "identical contents")
}

func TestMeasureEndsCleanly(t *testing.T) {
	for name, c := range map[string]struct {
		node   bool
		signal syscall.Signal
		code   int
		want   []string
	}{
		"node killed":    {true, syscall.SIGKILL, exitFailed, []string{"signal: killed", "2pl measured", "1 of 2 runs missing"}},
		"command killed": {false, syscall.SIGKILL, -1, nil},
		"interrupted":    {false, syscall.SIGINT, exitInterrupt, []string{"interrupted"}},
	} {
		t.Run(name, func(t *testing.T) {
			dir, data := t.TempDir(), t.TempDir()
			// The second run would take five minutes.
			cmd := launch(t, dir, shortMeasurement+"--requests 10 --clients 2 --think 0s,1m --out real --data-dir "+data, nil)
			within2Minutes(t, "the second run", func() bool {
				return countFiles(dir+"/real/SHA256SUMS") == 1 && countFiles(data+"/*/run*/*/raft.db") == 9
			})
			pid := cmd.Process.Pid
			if c.node {
				pid = nodesIn(data)[0]
			}
			syscall.Kill(pid, c.signal)
			wantExit(t, cmd, c.code, c.want...)
			wantNothingLeft(t, data)
			if out, errs, _ := command(sim.Run, "", "report", dir+"/real/results.json"); !strings.Contains(out, "2pl measured") {
				t.Errorf("the first run is lost: %s", errs)
			}
		})
	}
}

// Whichever node stops, a shard loses its leader or a leader loses its only follower.
func TestMeasureEndsWhenALeaderChanges(t *testing.T) {
	data := t.TempDir()
	cmd := launch(t, data, "measure --protocol 2pl --distribution uniform --clients 1 --nodes 2 --replicas 2 --duration 2m "+
		"--failure-detection --election-timeout 4s --data-dir "+data, nil)
	within2Minutes(t, "the first commits", func() bool {
		logs, _ := filepath.Glob(data + "/*/run*/s3/raft.db")
		if len(logs) == 0 {
			return false
		}
		log, err := os.Stat(logs[0])
		return err == nil && log.Size() > 128<<10
	})
	syscall.Kill(nodesIn(data)[0], syscall.SIGSTOP)
	wantExit(t, cmd, exitFailed, "has changed")
	wantNothingLeft(t, data)
}

func TestMeasureEndsOnAFullDisk(t *testing.T) {
	data := t.TempDir()
	if err := syscall.Mount("tmpfs", data, "tmpfs", 0, "size=4m"); err != nil {
		t.Skipf("mounting a small file system needs root: %v", err)
	}
	defer syscall.Unmount(data, syscall.MNT_DETACH)
	wantExit(t, launch(t, t.TempDir(), shortMeasurement+"--duration 1m --data-dir "+data, nil), exitFailed, "no space left on device")
	wantNothingLeft(t, data)
}

func writeKeys(t *testing.T, dir string) {
	for _, name := range []string{"right", "wrong"} {
		if err := os.WriteFile(filepath.Join(dir, name), bytes.Repeat([]byte(name), 8), 0o600); err != nil {
			t.Fatal(err)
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

// The namespaces are connected only to each other, by a bridge in the first.
func TestMeasureAcrossNetworkNamespaces(t *testing.T) {
	namespace := func(i int) string { return fmt.Sprintf("simulate-%d-%d", os.Getpid(), i) }
	ip := func(i int, format string, args ...any) {
		if out, err := exec.Command("ip", strings.Fields("-n "+namespace(i)+" "+fmt.Sprintf(format, args...))...).CombinedOutput(); err != nil {
			t.Fatalf("ip %s: %v: %s", format, err, out)
		}
	}
	for i := 1; i <= 3; i++ {
		if out, err := exec.Command("ip", "netns", "add", namespace(i)).CombinedOutput(); err != nil {
			t.Skipf("network namespaces need root and iproute2: %v: %s", err, out)
		}
		defer exec.Command("ip", "netns", "delete", namespace(i)).Run()
		if i == 1 {
			ip(1, "link add net type bridge")
		} else {
			ip(1, "link add port%d type veth peer name net netns %s", i, namespace(i))
			ip(1, "link set port%d master net up", i)
		}
		ip(i, "address add 192.0.2.%d/24 dev net", i)
		ip(i, "link set net up")
		ip(i, "link set lo up")
	}
	dir := t.TempDir()
	writeKeys(t, dir)
	in := func(i int) func(*exec.Cmd) {
		return func(c *exec.Cmd) {
			c.Args = append([]string{"ip", "netns", "exec", namespace(i), "bash", "-c", `exec -a simulate "$0" "$@"`, c.Path}, c.Args[1:]...)
			c.Path, c.Err = exec.LookPath("ip")
		}
	}
	// The second node cannot reach the address from which the third joins.
	ip(3, "address add 192.0.2.33/24 dev net")
	ip(2, "route add unreachable 192.0.2.3 table 7")
	ip(2, "rule add dport 7001 table 7")
	var nodes []*exec.Cmd
	// The first joins at the address that Debian gives to a machine's own name.
	for i, args := range []string{"127.0.1.1:7000", "192.0.2.1:7000", "192.0.2.1:7000 --advertise 192.0.2.33"} {
		nodes = append(nodes, launch(t, dir, "join --key right --port 7001 "+args, in(i+1)))
	}
	wantExit(t, launch(t, dir, shortMeasurement+"--requests 200 --listen :7000 --key right", in(1)), 0,
		"127.0.0.1 has joined", "192.0.2.2 has joined", "192.0.2.3 has joined", "checks passed")
	for _, node := range nodes {
		wantExit(t, node, 0)
	}
}
