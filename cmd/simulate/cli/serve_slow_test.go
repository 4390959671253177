//go:build slow && unix

package cli

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/base/memlimit"
	"interleave/internal/testutil/webclient"
)

// childrenOf returns the process IDs of a process's children, including those that it has not waited for.
func childrenOf(t *testing.T, cmd *exec.Cmd) (pids []string) {
	lists, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", cmd.Process.Pid))
	if len(lists) == 0 {
		t.Skip("/proc does not list children")
	}
	for _, list := range lists {
		text, _ := os.ReadFile(list)
		pids = append(pids, strings.Fields(string(text))...)
	}
	return pids
}

// anonymousKB returns the resident memory of a process, or 0 once it has exited.
func anonymousKB(pid string) int {
	status, _ := os.ReadFile("/proc/" + pid + "/status")
	_, rest, _ := strings.Cut(string(status), "RssAnon:")
	var size int
	_, _ = fmt.Sscan(rest, &size)
	return size
}

var endlessRun = map[string]string{"link": "protocol=2pl&distribution=uniform&keys=100&replication=quorum&requests=100000000"}

func TestServeLeavesNoWorker(t *testing.T) {
	t.Parallel()
	server, _, _ := prepare(t, "", t.TempDir())
	address := startServer(t, server)
	pid := strconv.Itoa(server.Process.Pid)
	noWorker := func() bool { return len(childrenOf(t, server)) == 0 }
	before := anonymousKB(pid)

	// Idle workers, up to the limit.
	var workers []*webclient.Worker
	for range 64 {
		w := webclient.Connect(t, address)
		if m := w.Await("ready"); m.Kind != "ready" {
			t.Fatal(m.Reason)
		}
		workers = append(workers, w)
	}
	if m := webclient.Connect(t, address).Await("ready"); !strings.Contains(m.Reason, "all 64 workers") || len(childrenOf(t, server)) != 64 {
		t.Errorf("a further worker says %+v, and there are %d", m, len(childrenOf(t, server)))
	}
	// Fifty are cancelled during a call.
	for i, w := range workers {
		if i < 50 {
			w.Send("watch.run", endlessRun)
		}
		w.Close()
	}
	awaitTrue(t, "the workers have exited", noWorker)
	if after := anonymousKB(pid); after > before+20_000 {
		t.Errorf("the server has grown from %d kB to %d kB", before, after)
	}

	w := webclient.Connect(t, address)
	w.Send("watch.run", endlessRun)
	if m := w.Await("progress"); m.Kind != "progress" {
		t.Fatal(m.Reason)
	}
	busy := childrenOf(t, server)[0]
	_ = server.Process.Kill()
	awaitTrue(t, "the worker of a killed server has exited", func() bool { return anonymousKB(busy) == 0 })
}

func TestServeSurvivesAWorkerWithoutMemory(t *testing.T) {
	t.Parallel()
	server, _, _ := prepare(t, "", t.TempDir())
	server.Env = append(server.Env, memlimit.Variable+"=200")
	address := startServer(t, server)
	// The estimate of this run fits, but its inserted rows do not.
	growing := map[string]string{"link": "protocol=none&distribution=uniform&replication=none&ops=100&read=0&update=0&rmw=0&insert=1&duration=1h"}
	if _, problem := webclient.Connect(t, address).Call("watch.run", growing); !strings.Contains(problem, "the command needs more than the 200 MB") {
		t.Errorf("the error is %q", problem)
	}
	if _, problem := webclient.Connect(t, address).Call("watch.plan", endlessRun); problem != "" {
		t.Error(problem)
	}

	// Without Go, there is no static site for a proxy's visitor, who must not get the native page instead.
	request, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
	request.Header.Set("X-Forwarded-For", "192.0.2.7")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if page, _ := io.ReadAll(response.Body); response.StatusCode < 500 {
		t.Errorf("a visitor gets %.100q", page)
	}
}
