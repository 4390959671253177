package sim_test

import (
	"testing"

	"interleave/txnproto"
)

// One client accesses a row at each of two shards, and each access is a read or a write with equal
// probability. If the protocol's reads need no validation, only the shards with writes get a prepare.
func TestOnlyWrittenShardsPrepare(t *testing.T) {
	for _, protocol := range protocols {
		p, _ := txnproto.ProtocolNamed(protocol)
		r := runOne(t, specOf(t, "protocol="+protocol, "logic=client", "replication=quorum", "distribution=uniform", "shards=2", "keys=2", "ops=2", "clients=1",
			"read=0.5", "update=0.5", "requests=40", "warmup=0s")[0])
		mustBeOK(t, r)
		prepares, written := messages(r, "prepare"), messages(r, "ack")
		if written == 0 {
			t.Errorf("%s: no second shard was written to: the test shows nothing", protocol)
		}
		byLevel := protocol == "postgres" || protocol == "innodb" // their default levels read from snapshots
		if final := byLevel || p.Reads == txnproto.ReadsFinal && p.Agree == nil; final != (prepares == written) {
			t.Errorf("%s: %d prepares, and %d shards had something to carry out", protocol, prepares, written)
		}
	}
}

// A read-only transaction must commit without a prepare or a decision between shards, although it has read at two
// shards. The exception is bamboo, whose readers depend on uncommitted writers.
func TestReadersAreNotVotedOn(t *testing.T) {
	for _, protocol := range protocols {
		r := runOne(t, specOf(t, "protocol="+protocol, "replication=quorum", "distribution=uniform", "shards=2", "keys=2", "ops=2", "clients=1",
			"read=1", "update=0", "requests=5", "warmup=0s")[0])
		mustBeOK(t, r)
		if n := messages(r, "prepare") + messages(r, "decide"); (n != 0) != (protocol == "bamboo") {
			t.Errorf("%s: %d messages between shards about commits", protocol, n)
		}
	}
}
