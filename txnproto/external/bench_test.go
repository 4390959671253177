//go:build slow

package external

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/shell"
	"interleave/sim"
	"interleave/sim/spec"
)

// BenchmarkStarters compares wait-die in each language with the built-in one. The two sides of the ratio alternate. Run it
// under taskset too, and beside other work.
func BenchmarkStarters(b *testing.B) {
	for _, file := range []string{"python.py", "Java.java", "cpp.cpp"} {
		protocol := loadStarter(b, file)
		b.Run(protocol, func(b *testing.B) {
			var times [2]time.Duration
			for b.Loop() {
				for i, name := range []string{protocol, "2pl-waitdie"} {
					began := time.Now()
					simulate(b, name, 20_000)
					times[i] += time.Since(began)
				}
			}
			b.ReportMetric(float64(times[0])/float64(times[1]), "x-built-in")
			b.ReportMetric(float64(times[0])/float64(b.N), "ns/op")
		})
	}
}

// loadStarter replaces each old text of the edits by the next.
func loadStarter(b testing.TB, file string, edits ...string) (protocol string) {
	path := filepath.Join(b.TempDir(), file)
	s, err := NewStarter(path)
	if err != nil || os.WriteFile(path, []byte(strings.NewReplacer(edits...).Replace(s.Text)), 0o600) != nil || os.WriteFile(s.LibraryPath, []byte(s.Library), 0o600) != nil {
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
func simulate(b *testing.B, protocol string, requests int) {
	s := spec.New()
	if err := s.Load("spec", fmt.Appendf(nil, "{distribution: zipfian, replication: quorum, warmup: 100ms, requests: %d, protocol: %s}", requests, protocol)); err != nil {
		b.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil {
		b.Fatal(err)
	}
	if _, err := sim.Run(context.Background(), runs[0], sim.Options{}); err != nil {
		b.Fatal(err)
	}
}
