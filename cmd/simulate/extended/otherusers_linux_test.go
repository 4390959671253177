//go:build slow

package extended_test

import (
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"interleave/internal/testutil/webclient"
	"interleave/reports"
)

// statusForOtherUser makes the page's request for a path in a process of another user, and returns the HTTP status.
func statusForOtherUser(t *testing.T, address, path string) string {
	t.Helper()
	server, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	const script = `exec 3<>"/dev/tcp/$0/$1" && cat >&3 && read -r _ status _ <&3 && printf %s "$status"`
	c := exec.Command("bash", "-c", script, server.Hostname(), server.Port())
	c.Dir, c.SysProcAttr = "/", &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: 12345, Gid: 12345}}
	c.Stdin = strings.NewReader(fmt.Sprintf("GET %s HTTP/1.1\r\nHost: %s\r\nOrigin: http://%[2]s\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"+
		"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n", path, server.Host))
	status, err := c.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, status)
	}
	return string(status)
}

func TestOnlyTheOwnerGetsWorkersAndSources(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root can start a process as another user")
	}
	p := withStarter(t)
	// Without Go on the PATH, the static site answers at once, with an error.
	python, err := exec.Command("python3", "-c", "import sys; print(end=sys.executable)").Output()
	bin := t.TempDir()
	if err != nil || os.Symlink(string(python), filepath.Join(bin, "python3")) != nil {
		t.Fatalf("cannot link %s: %v", python, err)
	}
	for _, c := range []struct{ flags, worker, page string }{
		{"--listen 127.0.0.1:0", "403", "50"},
		{"--listen 127.0.0.1:0 --trust-local-users", "101", "200"},
	} {
		server := p.command(words("serve --protocol ./mine.py " + c.flags))
		notes, err := os.Create(filepath.Join(t.TempDir(), "notes"))
		if err != nil {
			t.Fatal(err)
		}
		defer notes.Close()
		server.Env, server.Stderr = append(server.Env, "PATH="+bin), notes
		address := p.startServer(server)
		for path, want := range map[string]string{"/worker": c.worker, "/worker?tests": c.worker, "/": c.page, "/build": c.page} {
			if got := statusForOtherUser(t, address, path); !strings.HasPrefix(got, want) {
				t.Errorf("%s: another user gets the status %s for %s, want %s", c.flags, got, path, want)
			}
		}
		text, _ := os.ReadFile(notes.Name())
		if told := strings.Count(string(text), "--trust-local-users") == 1; told != (c.worker == "403") {
			t.Errorf("%s: the notes are %q", c.flags, text)
		}
		result, problem := webclient.ConnectWith(t, address, "?tests").Call("protocol.test", map[string]any{"file": "mine"})
		if !strings.Contains(string(result), "def access") {
			t.Errorf("%s: the owner gets no source: %.200s%s", c.flags, result, problem)
		}
	}
}

// Any user can read the command line of a worker or a node. Their protocols print it here.
func TestWorkersAndNodesRunAFileWithoutShowingIt(t *testing.T) {
	p := withStarter(t, "        self.queues: dict", `        import os
        print("<" + open(f"/proc/{os.getppid()}/cmdline").read().replace("\0", " ") + ">")
        self.queues: dict`)
	for command, want := range map[string]string{
		"run --seed 1,2 --jobs 2" + brief:                                     "<simulate worker >",
		"measure --distribution zipfian --clients 4 --duration 1s --slices 1": "<simulate join ",
	} {
		all, out := p.output(0, words(command+" --protocol ./mine.py --format json"), want)
		if prints := strings.TrimPrefix(all, out); strings.Contains(prints, "per-request") {
			t.Errorf("%s: a command line has a declaration:\n%s", command, prints)
		}
		results, err := reports.ReadJSON(strings.NewReader(out))
		if err != nil {
			t.Fatal(err)
		}
		last := results[len(results)-1]
		if isMeasured := last.Measured != nil; isMeasured != strings.HasPrefix(command, "measure") || last.Committed == 0 || last.ProtocolFile == nil {
			t.Errorf("%s: got %d commits, and the file %v", command, last.Committed, last.ProtocolFile)
		}
	}
}
