package nativeworker

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"

	"github.com/coder/websocket"
	"github.com/coder/websocket/wsjson"

	"interleave/internal/base/input"
	"interleave/internal/base/memlimit"
	"interleave/internal/base/process"
	"interleave/internal/base/protofile"
	"interleave/sim/pool"
)

const (
	// maxWorkers limits the worker processes of the web UI, for all tabs together. A tab needs up to about 20.
	maxWorkers = 64
	// maxRequestBytes limits the bytes of a request from the web UI to a worker process.
	maxRequestBytes = 32 << 20
	// workerMemory is the memory of one worker, unless the user has set memlimit.Variable or less is available.
	workerMemory = 2 * memlimit.GB
)

// Host gives each WebSocket connection of the local page a worker process. The zero value is ready for use.
type Host struct{ workers atomic.Int64 }

// ServeHTTP implements http.Handler. It returns once the worker has exited.
func (h *Host) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// A browser lets any site open a WebSocket, but always names that site in Origin.
	if !IsOwner(r) || r.Header.Get("Origin") != "http://"+r.Host {
		http.Error(w, "Only the user who has started simulate serve can start a worker, from its web UI.", http.StatusForbidden)
		return
	}
	conn, err := websocket.Accept(w, r, nil)
	if err != nil {
		return // Accept has answered.
	}
	defer conn.CloseNow()
	conn.SetReadLimit(-1) // forwardRequests has a limit, and a message for the user.
	flag := Flag
	if r.URL.Query().Has("tests") && protofile.Loaded() != nil {
		flag = TestsFlag
	}
	if err := h.runWorker(r.Context(), conn, flag); err != nil {
		_ = wsjson.Write(r.Context(), conn, message{Kind: failure, Reason: err.Error()}) // The page may have gone.
		_ = conn.Close(websocket.StatusNormalClosure, "")
	}
}

// runWorker connects conn with a new process until either ends. The error is for the page.
func (h *Host) runWorker(ctx context.Context, conn *websocket.Conn, flag string) error {
	defer h.release()
	if h.workers.Add(1) > maxWorkers {
		return fmt.Errorf("all %d workers of simulate serve are in use: close other tabs of the web UI", maxWorkers)
	}
	worker, err := pool.StartProcess([]string{fmt.Sprintf("%s=%d", memlimit.Variable, memoryLimit()/memlimit.MB)}, "--"+flag)
	if err != nil {
		return fmt.Errorf("cannot start a worker: %w", err)
	}
	s := &session{conn: conn, process: worker}
	stopped := make(chan error, 1)
	go func() {
		stopped <- s.forwardRequests(ctx)
		worker.Stop()
	}()
	s.forwardMessages(ctx)
	exited := worker.Wait()
	select {
	case err := <-stopped:
		return err
	default:
		return worker.Failure(exited)
	}
}

// Probe starts a worker and ends it. It fails if this system does not let a worker start and confine itself, which only
// a trial can show: a system call filter may return an error or kill the process.
func Probe() error {
	worker, err := pool.StartProcess(nil, "--"+Flag)
	if err != nil {
		return err
	}
	if exited := worker.Wait(); exited != nil {
		return worker.Failure(exited)
	}
	return nil
}

// release ends the count of a worker. An idle server allocates nothing, so it would keep its garbage for minutes.
func (h *Host) release() {
	if h.workers.Add(-1) == 0 {
		process.ReleaseMemory()
	}
}

func memoryLimit() memlimit.Bytes {
	if size, _ := memlimit.Configured(); size > 0 {
		return size
	}
	return max(min(workerMemory, memlimit.Shared().Available()), memlimit.MB)
}

// A session is a connection with its worker.
type session struct {
	conn    *websocket.Conn
	process *pool.Process
	busy    atomic.Bool // The worker has not answered its last request.
}

// forwardRequests returns nil when the connection ends, or an error for a request that it refuses.
func (s *session) forwardRequests(ctx context.Context) error {
	for {
		_, body, err := s.conn.Reader(ctx)
		if err != nil {
			return nil
		}
		// A busy worker would not read the request, and then neither side would notice the end of the connection.
		if s.busy.Swap(true) {
			return errors.New("request: the worker has not answered the previous one")
		}
		request, err := io.ReadAll(io.LimitReader(body, maxRequestBytes+1))
		if err != nil {
			return nil
		}
		if len(request) > maxRequestBytes {
			return fmt.Errorf("the input is %w: use the command line", &input.TooLargeError{Limit: maxRequestBytes})
		}
		quoted, _ := json.Marshal(string(request)) // Any string can be encoded.
		s.process.Send(quoted)
	}
}

// forwardMessages returns when the worker's output ends.
func (s *session) forwardMessages(ctx context.Context) {
	for {
		m, ok := pool.Receive[message](s.process)
		if !ok {
			return
		}
		if m.Kind == response {
			s.busy.Store(false)
		}
		if wsjson.Write(ctx, s.conn, m) != nil {
			s.process.Stop()
		}
	}
}
