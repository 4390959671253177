//go:build long

package cli

import (
	"regexp"
	"testing"

	"interleave/sim"
)

// Each of these commands invites a wrong conclusion, which its answer must prevent.
func TestAnswersPreventWrongConclusions(t *testing.T) {
	const (
		uniform = "run --replication quorum --distribution uniform "
		zipfian = "run --replication quorum --distribution zipfian "
	)
	for _, c := range []struct{ line, want, not string }{
		{
			zipfian + "--protocol 2pl,to,occ --max-attempts 1 --requests 2000",
			`no winner in throughput.*occ abandoned 4\d% of its requests`, `% best`,
		},
		{
			uniform + "--protocol 2pl --clients 24 --rate 1000 --requests 1000 --until 'p99 > 20ms'",
			`passed Client limit: .* the 24 clients .*use --clients 240\. Highest load`, `bottleneck`,
		},
		{
			zipfian + "--protocol occ --clients 24 --rate 750 --requests 15000",
			`24 clients · .*passed Client limit: under occ, arrivals wait for a free client`, `use --clients`,
		},
		{zipfian + "--protocol 2pl,occ --rate 1200 --requests 2000 --warmup 200ms", `unstable`, `Client limit|--clients`},
		{zipfian + "--protocol occ --rate 500 --clients 200 --requests 1000", `200 clients · `, `Client limit`},
		{"run --replication quorum --workload queue --protocol 2pl,to", `wait=block .* to .* 0\.\d\d×`, `no winner`},
		{"run --replication quorum --workload queue --workload-param wait=skip-locked --protocol 2pl,to", `to cannot honour SKIP LOCKED.* to .* unranked`, `no winner`},
		{
			"run --protocol 2pl --distribution uniform --clients 2 --fault crash:leader0@200ms --duration 2s --metric p99",
			`unavailable time is .*coordinated omission`, `Client limit`,
		},
		{
			"tune --replication quorum --protocol to --distribution zipfian --ops 4 --vary mpl=8 --budget 40 --requests 1000 --minimize abort_ratio",
			`improved.*The throughput worsens from`, `may be better`,
		},
		{zipfian + "--protocol si,2pl --clients 16 --relative-to 2pl --requests 2000", `2pl \S+ \S+ 1\.00× .* weaker than serializable si `, `best`},
		{
			zipfian + "--protocol 2pl,to --rate 900 --relative-to 2pl --metric p99 --requests 3000 --seed 1..2",
			`to \S+ ms \S+ – .* 2pl \S+ ms – unstable`, `×`,
		},
		{zipfian + "--protocol 2pl --clients peak --subject-to 'p99 < 50ms'", `limited by 2pl .* plateau`, `condition`},
		{zipfian + "--protocol 2pl,to --metric abort_ratio --requests 2000", `\d% ±[\d.]+ pp`, `% ±[\d.]+%`},
		{zipfian + "--protocol 2pl,to --metric abort_ratio --requests 2000 --seed 1..2 --details", `\d% ±[\d.]+ pp`, `% ±[\d.]+%`},
	} {
		out, stderr, code := command(sim.Run, "", words(t, c.line)...)
		if text := oneLine(out); code != exitOK || !regexp.MustCompile(c.want).MatchString(text) || regexp.MustCompile(c.not).MatchString(text) {
			t.Errorf("%s: exit %d; want %q but not %q:\n%s%s", c.line, code, c.want, c.not, out, stderr)
		}
	}
}
