package realcluster_test

import (
	"context"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"interleave/experiments/realcluster"
	"interleave/experiments/realcluster/machine"
	"interleave/experiments/realcluster/node"
)

func TestNodeMayJoinAgainUntilAllHaveJoined(t *testing.T) {
	notes := make(chan string, 100)
	c := must(realcluster.Listen(t.Context(), "127.0.0.1:0", key, realcluster.Options{
		Nodes: 2, Note: func(text string) { notes <- text }, Reminder: time.Millisecond,
	}))
	var running sync.WaitGroup
	defer running.Wait()
	defer c.Close(nil)
	join := func(advertise string) (leave func()) {
		ctx, leave := context.WithCancel(t.Context())
		o := nodeOf(c, t.TempDir())
		o.Advertise = advertise
		running.Go(func() { node.Join(ctx, o) })
		return leave
	}
	wantNote := func(want string) {
		t.Helper()
		for text, limit := "", time.After(patience); !strings.Contains(text, want); {
			select {
			case text = <-notes:
			case <-limit:
				t.Fatalf("no note has %q (%v)", want, context.Cause(c.Context()))
			}
		}
	}
	own := machine.OwnAllotment()
	running.Go(func() { c.Await() })
	wantNote("2 of 2 nodes at " + c.Address().String() + ", which other machines cannot reach; joined: none")
	leave := join("")
	wantNote("joined: " + own.Host + " at 127.0.0.1")
	leave()
	wantNote("has left (0 of 2)")

	join("localhost")
	leave = join("")
	must(0, c.Await())
	if got, want := c.CPUPools(), []machine.Pool{{CPUs: own.Count(), Clients: true, Nodes: []int{0, 1}}}; !reflect.DeepEqual(got, want) {
		t.Errorf("pools %v, want %v", got, want)
	}
	passing(t, c, "protocol=2pl nodes=2 replicas=2 requests=5")
	leave()
	<-c.Context().Done()
	if err := c.Await(); !strings.Contains(err.Error(), "at 127.0.0.1 is gone") {
		t.Errorf("got %v", err)
	}
}
