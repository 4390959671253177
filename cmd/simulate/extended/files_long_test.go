//go:build long

package extended_test

import (
	"fmt"
	"math"
	"testing"
)

// The examples and the starter pass every test, and predict what the built-in protocols do.
func TestExamplesMatchTheBuiltIns(t *testing.T) {
	p := withStarter(t)
	files := map[string]string{"./mine.py": "2pl-waitdie"}
	for name, builtIn := range examples {
		files[examplePath(name)] = builtIn
	}
	for file, builtIn := range files {
		p.run(0, words("test", file))
		var own, theirs float64
		for _, r := range p.results("run --distribution zipfian --replication quorum --requests 5000 --seed 1..3 --protocol " + file + "," + builtIn) {
			if r.ProtocolFile != nil {
				own += r.Throughput
			} else {
				theirs += r.Throughput
			}
		}
		if t.Logf("%s has %.3f times the throughput of %s", file, own/theirs, builtIn); !(math.Abs(own/theirs-1) <= 0.05) {
			t.Error("want a difference of at most 5%")
		}
	}
}

func TestStartersAndExamplesPassOnEverySeed(t *testing.T) {
	needs(t, "javac", "c++")
	p := withStarter(t)
	p.run(0, words("new J.java"))
	p.run(0, words("new c.cpp"))
	p.build("c")
	files := []string{"./mine.py", "./J.java", "./c"}
	for name := range examples {
		files = append(files, examplePath(name))
	}
	for _, file := range files {
		for seed := range 20 {
			// The other properties that can fail draw nothing.
			for _, property := range []string{"single-transaction", "larger-schedules", "no-false-conflicts", "random-runs", "recovery"} {
				p.run(0, words(fmt.Sprint("test --only ", property, " --seed ", seed), file))
			}
		}
	}
}
