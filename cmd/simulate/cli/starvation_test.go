package cli

import (
	"testing"
)

// A hot row with a long queue makes every request late, and starves none.
const fairQueue = "--protocol 2pl --distribution uniform --keys 1 --ops 1 --read 0 --rmw 1 --replication quorum --warmup 0s --requests 300 "

func TestOverloadMeetsNoBoundOnStarvation(t *testing.T) {
	for _, c := range []struct {
		args, want string
		code       int
	}{
		{"--clients 60", "Overloaded: 2pl", 0},
		{"--clients 4 --require starved<1%", "met starved < 1%", 0},
		{"--clients 60 --require starved<100%", "2pl: 0%, but that is too low: overloaded (", 1},
		{"--clients 60 --require starved_count=0", "2pl: 0, but that is too low: overloaded (", 1},
		{"--clients 60 --require starved_worst<1%", "2pl: 0%, but that is too low: overloaded (", 1},
		{"--clients 60 --require starved<100% --starvation-rule late", "INCONCLUSIVE starved < 100%", 3},
		{"--clients 60 --require starved<=100% --starvation-rule late --extend both", "met starved <= 100%", 0},
		{"--clients 4 --until starved>1%", "overloaded (", 0},
	} {
		wantOutput(t, "run "+fairQueue+c.args, c.code, c.want)
	}
}
