//go:build long && linux

package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// Whichever node stops, a shard loses its leader or a leader loses its only follower.
func TestMeasureEndsWhenALeaderChanges(t *testing.T) {
	data := t.TempDir()
	cmd := launch(t, data, "measure --protocol 2pl --distribution uniform --clients 1 --nodes 2 --replicas 2 --duration 10m "+
		"--failure-detection --election-timeout 4s --data-dir "+data, nil)
	awaitTrue(t, "transactions commit", func() bool {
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
	wantExit(t, launch(t, t.TempDir(), shortMeasurement+"--duration 10m --data-dir "+data, nil), exitFailed, "no space left on device")
	wantNothingLeft(t, data)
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
