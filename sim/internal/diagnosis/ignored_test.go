package diagnosis

import (
	"testing"

	"interleave/internal/base/registry"
	"interleave/internal/kernel/fault"
	"interleave/nodes"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

func TestIgnoredSettings(t *testing.T) {
	asIs := func(*run) {}
	oneShard := func(r *run) { r.Settings.Shards, r.Protocol.BuiltInCommit = 1, true }
	twoShards := func(r *run) { r.Settings.Shards = 2 }
	draws := func(r *run) { r.Protocol.Draws, r.Settings.Timestamps = txnproto.DrawsStatement, client.FromOracle }
	inOrder := func(r *run) { r.Protocol.InOrder, r.Settings.Shards = true, 1 }
	pipelined := func(r *run) { r.Used.Pipelining = true }
	ownLog := func(r *run) {
		r.Protocol.AvoidsReplication, r.Faults.Plan = "has its own log", plan(t, "slow-disk=2:n1@1s")
	}
	// The setting has no effect after the first change, and has one after both.
	for _, c := range []struct {
		setting, why  string
		ignored, used func(*run)
	}{
		{"clock-skew", "no timestamps", asIs, draws},
		{"clock-catch-up", "no timestamps", asIs, func(r *run) { draws(r); r.Used.ClockCatchUp = true }},
		{"clock-catch-up", "slow clock", draws, func(r *run) { r.Used.ClockCatchUp = true }},
		{"batch-checks", "several operations", asIs, func(r *run) { r.Used.BatchedChecks = true }},
		{"cpu-check", "was checked", asIs, func(r *run) { r.Used.Checks = true }},
		{"cpu-step", "traversed", asIs, func(r *run) { r.Used.ListSteps = true }},
		{"cpu-row", "scanned", func(r *run) { r.Settings.CPURow = ms }, func(r *run) { r.Used.Scans = true }},
		{"cpu-apply", "no follower", func(r *run) { r.Settings.CPUApply = ms }, func(r *run) { r.Used.FollowerApply = true }},
		{"gc-interval", "old versions", asIs, func(r *run) { r.Used.GarbageCollection = true }},
		{"start-spread", "loop is open", func(r *run) { r.Settings.Rate = 1 }, func(r *run) { r.Settings.Rate = 0 }},
		{"local-latency", "within a node", asIs, func(r *run) { r.Used.Loopback = true }},
		{"local-latency", "beyond", func(r *run) { r.Used.Loopback, r.Settings.LocalLatency = true, 1 }, func(r *run) { r.Settings.Loopback = 1 }},
		{"latch", "nothing waited", asIs, func(r *run) { r.Used.LatchWaits = true }},
		{"retry-discount", "no retry", asIs, func(r *run) { r.Used.RetryDiscount = true }},
		{"cpu-commit", "--logic node needs no commit", inOrder, twoShards},
		{"serve", "waited or aborted", asIs, func(r *run) { r.result.LockWaits = 1 }},
		{"admission", "busy CPUs", asIs, func(r *run) { r.Used.AdmissionDelay = true }},
		{"admission", "lead no shard", func(r *run) { r.Used.AdmissionWithoutShard = true }, func(r *run) { r.Used = Used{AdmissionDelay: true} }},
		{"pipeline", "two independent", asIs, pipelined},
		{"pipeline", "SQL", func(r *run) { r.Settings.SQL = true }, pipelined},
		{"pipeline", "whole transactions", inOrder, pipelined},
		{"pipeline", "beyond reordering operations", func(r *run) { r.Protocol.OrderMatters = true }, pipelined},
		{"pipeline", "own snapshot", draws, pipelined},
		{"commit", "one shard", oneShard, twoShards},
		{"commit", "one shard", oneShard, func(r *run) { r.Extensions = []registry.Extension{{}} }},
		{"read-path", "single replica", func(r *run) { r.Settings.LeaderReads, r.Settings.CopiesOfShard = nodes.ReadIndex, 1 }, func(r *run) { r.Settings.CopiesOfShard++ }},
		{"staleness", "read-only", func(r *run) { r.result.FollowerReads = &result.FollowerReads{} }, func(r *run) { r.result.FollowerReads.AtLeaders++ }},
		{"log-batch", "has its own log", ownLog, func(r *run) { r.Protocol.AvoidsReplication = "" }},
		{"fault", "has its own log", ownLog, func(r *run) { r.Faults.Plan[0].A[0].Role = fault.RoleAll }},
		{"replicas", "one zone", func(r *run) { r.Settings.Replicas++ }, func(r *run) { r.Settings.CopiesOfShard++ }},
		{"lease", "not replaced", func(r *run) { r.Settings.FullyReplicated = true }, func(r *run) { r.Settings.FullyReplicated = false }},
		{"placement", "one shard", oneShard, twoShards},
		{"leaders", "the same", func(r *run) { r.Placement.LeadersAsDefault, r.Placement.Zones.IgnoreZones = true, true }, func(r *run) { r.Placement.Zones.IgnoreZones = false }},
		{"followers", "the same", func(r *run) { r.Placement.FollowersAsDefault = true }, func(r *run) { r.Placement.FollowersAsDefault = false }},
		{"machines", "hold a replica", func(r *run) { r.Placement.NodesWithReplicas = 2 }, func(r *run) { r.Placement.NodesWithReplicas++ }},
	} {
		t.Run(c.setting, func(t *testing.T) {
			changed := func(r *run) { r.Settings.Changed = []string{c.setting} }
			expect(t, "", c.ignored)
			expect(t, c.why, changed, c.ignored)
			expect(t, "", changed, c.ignored, c.used)
		})
	}
}
