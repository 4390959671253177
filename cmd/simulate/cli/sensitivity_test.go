package cli

import (
	"testing"
)

const smallAnalysis = "sensitivity --protocol 2pl,occ --distribution uniform --keys 4 --ops 1 --rmw 1 --clients 6 --replication quorum --shards 1 " +
	"--requests 150 --warmup 20ms --jobs 1 --vary backoff=10us,50ms --vary read-path"

func TestSensitivityRefusesBadInput(t *testing.T) {
	wantOutput(t, "sensitivity --vary clinets", exitBadInput, `vary: "clinets" is unknown`)
	wantOutput(t, "sensitivity --details --format json", exitBadInput, "details: cannot be used with --format json")
}
