//go:build slow

package external

import (
	"math/rand/v2"
	"os/exec"
	"runtime"
	"strings"
	"testing"
	"time"
)

// Each child echoes the numbers of a message, after a pause of as many microseconds as the first says.
var echoes = []struct{ file, tool, before, method string }{
	{"echo_py.py", "python3", "    def finish", `    def receive(self, shard, numbers):
        import time
        end = time.monotonic() + numbers[0] / 1e6
        while time.monotonic() < end: pass
        self.send(shard, numbers)
`},
	{"EchoJava.java", "javac", "    /** Called after", `void receive(int shard, long[] numbers) {
		for (long began = System.nanoTime(); System.nanoTime() - began < 1000 * numbers[0];) {}
		send(shard, numbers);
	}`},
	{"echo_cpp.cpp", "c++", "    // Called after", `void receive(Number from, const std::vector<Number>& numbers) override {
		auto end = std::chrono::steady_clock::now() + std::chrono::microseconds(numbers[0]);
		while (std::chrono::steady_clock::now() < end) {}
		send(from, numbers);
	}`},
}

// Messages have sizes around that of the buffer, and both sides pause for about as long as the other polls. A lost wakeup
// makes the test hang.
func TestChannelLosesNothing(t *testing.T) {
	for _, e := range echoes {
		t.Run(e.file, func(t *testing.T) {
			if _, err := exec.LookPath(e.tool); err != nil {
				t.Skip(err)
			}
			loadStarter(t, e.file, e.before, e.method+e.before)
			c := programs[len(programs)-1].child
			if c.channel.buffer == nil && runtime.GOARCH == "amd64" {
				t.Fatal("the library has not accepted the buffer")
			}
			exchange := func(request string, replies ...string) {
				c.channel.send([]byte(request + "\n"))
				for _, want := range replies {
					if got, err := c.readLine(); err != nil || string(got) != want {
						t.Fatalf("got %.60q (%v), want %.60q", got, err, want)
					}
				}
			}
			defer func() { // A binding that leaked would slow down every process that this thread starts.
				if now := newAffinity(0); now.allowed != c.channel.affinity.allowed {
					t.Error("the thread is still bound to one CPU")
				}
			}()
			exchange("new 1 0 0 2 0 0", "ok")
			random := rand.New(rand.NewPCG(1, 2))
			pause := func() uint64 { return []uint64{0, 0, 180 + random.Uint64N(40)}[random.IntN(3)] }
			for i := range uint64(1500) {
				*c.channel.budget = *newPollBudget()
				c.channel.budget.rest = random.IntN(5) / 4
				count := []int{0, 0, 0, bufferBytes/2 - random.IntN(30)}[random.IntN(4)]
				numbers := string(line(nil).numbers(pause(), i)) + strings.Repeat(" 7", count)
				exchange("receive 1 0 1"+numbers, "send 1"+numbers, "ok")
				for end := realTime() + time.Duration(pause())*time.Microsecond; realTime() < end; {
				}
			}
		})
	}
}
