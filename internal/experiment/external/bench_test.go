package external

import (
	"bufio"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"interleave/internal/base/shell"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/controltest"
)

// BenchmarkStarters compares wait-die in each language with the built-in one, and its calls with a round trip to cat. The
// two sides of each ratio alternate.
func BenchmarkStarters(b *testing.B) {
	for _, file := range []string{"python.py", "Java.java", "cpp.cpp"} {
		protocol := loadStarter(b, file)
		b.Run(protocol+"/run", func(b *testing.B) {
			reportRatio(b, "x-built-in", func() { simulate(b, protocol) }, func() { simulate(b, "2pl-waitdie") })
		})
		b.Run(protocol+"/call", func(b *testing.B) {
			const transactions = 1000
			txns, echo := controltest.NewBareTxns(controltest.NewBare(txnproto.MustProtocol(protocol), 100_000), 5, 5, 0), startEcho(b)
			calls := transactions * (txns.Ops() + 1) // with finish
			own := reportRatio(b, "x-pipe", func() { repeat(transactions, txns.Run) }, func() { repeat(calls, echo) })
			b.ReportMetric(float64(own.Microseconds())/float64(b.N*calls), "µs/call")
		})
	}
}

func repeat(n int, f func()) {
	for range n {
		f()
	}
}

// reportRatio returns the total time of own.
func reportRatio(b *testing.B, unit string, own, other func()) time.Duration {
	var times [2]time.Duration
	for b.Loop() {
		for i, f := range []func(){own, other} {
			began := time.Now()
			f()
			times[i] += time.Since(began)
		}
	}
	b.ReportMetric(float64(times[0])/float64(times[1]), unit)
	return times[0]
}

func loadStarter(b *testing.B, file string) (protocol string) {
	path := filepath.Join(b.TempDir(), file)
	s, err := NewStarter(path)
	if err != nil || os.WriteFile(path, []byte(s.Text), 0o600) != nil || os.WriteFile(s.LibraryPath, []byte(s.Library), 0o600) != nil {
		b.Fatalf("cannot write %s (%v)", path, err)
	}
	if build := shell.Split(s.Build); s.Build != "" {
		if out, err := exec.Command(build[0], build[1:]...).CombinedOutput(); err != nil {
			b.Fatalf("%v: %s", err, out)
		}
	}
	if _, err := Load([]string{s.Protocol}, os.Stderr); err != nil {
		b.Fatal(err)
	}
	return programs[len(programs)-1].Name
}

// simulate executes a run of the default comparison with skewed keys, on the model of Raft.
func simulate(b *testing.B, protocol string) {
	s := spec.New()
	if err := s.Load("spec", []byte("distribution: zipfian\nreplication: quorum\nrequests: 5000\nprotocol: "+protocol)); err != nil {
		b.Fatal(err)
	}
	runs, err := s.Expand()
	if err == nil {
		_, err = sim.Run(context.Background(), runs[0], sim.Options{})
	}
	if err != nil {
		b.Fatal(err)
	}
}

// startEcho returns a function that makes one round trip through two blocking pipes.
func startEcho(b *testing.B) func() {
	theirInput, requests, _ := newPipe()
	replies, theirOutput, _ := newPipe()
	cat := exec.Command("cat")
	cat.Stdin, cat.Stdout = theirInput, theirOutput
	if err := cat.Start(); err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _, _ = requests.Close(), cat.Wait() })
	lines := bufio.NewReader(replies)
	return func() {
		_, _ = requests.WriteString("access 1 3557893 4 update 7\n")
		_, _ = lines.ReadSlice('\n')
	}
}
