package cli

import (
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"interleave/sim"
)

func TestCompletion(t *testing.T) {
	const noFiles, noSpace = ":4\n", ":6\n"
	for _, c := range []struct{ line, has, lacks, end string }{
		{"run --protocol 2p", "\n2pl\n", ",", noFiles},
		{"run --protocol 2pl,", "\n2pl,occ\n", "\n2pl,2pl\n", noFiles},
		{"--protocol 2pl,occ,s", "\n2pl,occ,silo\n", "\n2pl,occ,all\n", noFiles},
		{"schedule --protocol 2pl,", "\n2pl,occ\n", "\nocc\n", noFiles},
		{"run --distribution uniform,", "\nuniform,latest\n", "\nlatest\n", noFiles},
		{"run --placement ", "\nrange\n", ",", noFiles},
		{"run --param ", "\n2pl.victim=\t", "\nto.", noSpace},
		{"run --protocol calvin,occ --param ", "\ncalvin.epoch=\t", "2pl", noSpace},
		{"run --param 2pl.victim=", "\n2pl.victim=oldest\n", "\t", noFiles},
		{"schedule --protocol 2pl --param ", "\n2pl.victim=\t", "calvin", noSpace},
		{"run --workload queue --workload-param ", "\nwait=\t", "scan", noSpace},
		{"run --workload queue --workload-param wait=", "\nwait=nowait\n", "\t", noFiles},
		{"report --metric ", "\nthroughput\n", "\t", noFiles},
		{"run --keys ", "\n", "0", noFiles},
		{"run --history ", "\n", "h", ":0\n"},
	} {
		words := strings.Split(c.line, " ") // the last may be empty
		out, _, code := command(sim.Run, "", append([]string{"__complete"}, words...)...)
		if out = "\n" + out; code != 0 || !strings.Contains(out, c.has) || strings.Contains(out, c.lacks) || !strings.HasSuffix(out, c.end) {
			t.Errorf("%s: exit %d: %s", c.line, code, out)
		}
	}
	for _, shell := range []string{"bash", "zsh", "fish", "powershell"} {
		if out, _, code := command(sim.Run, "", "completion", shell); code != 0 || len(out) < 1000 {
			t.Errorf("%s: exit %d, %d bytes", shell, code, len(out))
		}
	}
}

// Cobra never frees a command with a registered completion, so a process that executes many commands would keep them all.
func TestCompletionsAreRegisteredOnRequest(t *testing.T) {
	for _, c := range newRootCommand(&environment{}).Commands() {
		c.Flags().VisitAll(func(flag *pflag.Flag) {
			if _, registered := c.GetFlagCompletionFunc(flag.Name); registered {
				t.Errorf("%s --%s: add its completion to completionOf instead", c.Name(), flag.Name)
			}
		})
	}
}
