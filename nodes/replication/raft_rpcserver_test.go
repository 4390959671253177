package replication

import (
	"bytes"
	"testing"

	"github.com/hashicorp/raft"

	"interleave/internal/kernel/vtime"
	"interleave/nodes/internal/shardlog"
)

// withFollower runs f on a replica whose log is entry 1 of term 1 and entries 2 to 9 of term 2.
// The loop does not run: f plays the other replicas.
func withFollower(t *testing.T, f func(rep *replica)) {
	t.Helper()
	err := vtime.Run(func(b *vtime.Bubble) error {
		repl, err := newTestRaft(b, func(c *RaftConfig) { c.Host = &idleHost{} })
		if err != nil {
			return err
		}
		if err := repl.Start(); err != nil {
			return err
		}
		rep := repl.(*raftLogs).replicas[1]
		if !sendEntries(rep, 2, logPosition{1, 1}, 9).Success {
			t.Error("the first entries were rejected")
		}
		f(rep)
		return repl.Close()
	})
	if err != nil {
		t.Fatal(err)
	}
}

func leaderHeader(rep *replica) raft.RPCHeader { return rep.shard.replicas[0].inst.header() }

// sendEntries sends the entries after prev, up to index last.
func sendEntries(rep *replica, term uint64, prev logPosition, last uint64) *raft.AppendEntriesResponse {
	req := &raft.AppendEntriesRequest{RPCHeader: leaderHeader(rep), Term: term, PrevLogEntry: prev.index, PrevLogTerm: prev.term}
	for i := prev.index + 1; i <= last; i++ {
		req.Entries = append(req.Entries, &raft.Log{Index: i, Term: term, Data: new(commandBuffer).encode(&shardlog.Entry{Kind: shardlog.EntryNoop})})
	}
	defer rep.processOutput()
	return rep.server.appendEntries(req).Response.(*raft.AppendEntriesResponse)
}

func sendSnapshot(t *testing.T, rep *replica, last logPosition) {
	t.Helper()
	var state bytes.Buffer
	if err := new(fakeMachine).Snapshot(&state); err != nil {
		t.Error(err)
	}
	a := rep.server.installSnapshot(&raft.InstallSnapshotRequest{
		RPCHeader: leaderHeader(rep), SnapshotVersion: raft.SnapshotVersionMax, Term: last.term,
		LastLogIndex: last.index, LastLogTerm: last.term, Size: int64(state.Len()),
		Configuration: raft.EncodeConfiguration(rep.inst.raft.GetConfiguration().Configuration()), ConfigurationIndex: 1,
	}, state.Bytes())
	rep.processOutput()
	if _, ok := appendResult(a); !ok {
		t.Errorf("snapshot at %+v rejected", last)
	}
}

func wantLastEntry(t *testing.T, rep *replica, want logPosition) {
	t.Helper()
	if got := rep.lastEntry(); got != want {
		t.Errorf("the log ends at %+v, want %+v", got, want)
	}
}

func TestRaftLateSnapshotKeepsLaterEntries(t *testing.T) {
	withFollower(t, func(rep *replica) {
		sendSnapshot(t, rep, logPosition{2, 5})
		wantLastEntry(t, rep, logPosition{2, 9})
		sendSnapshot(t, rep, logPosition{2, 20})
		sendEntries(rep, 2, logPosition{2, 20}, 25)
		sendSnapshot(t, rep, logPosition{2, 20})
		wantLastEntry(t, rep, logPosition{2, 25})
	})
}

func TestRaftAppendsAfterSnapshotReplacesLongerLog(t *testing.T) {
	withFollower(t, func(rep *replica) {
		sendSnapshot(t, rep, logPosition{3, 5})
		sendEntries(rep, 3, logPosition{3, 5}, 7)
		wantLastEntry(t, rep, logPosition{3, 7})
	})
}

func TestRaftCrashAfterSnapshotKeepsTermAndDropsOldLog(t *testing.T) {
	withFollower(t, func(rep *replica) {
		rep.writer.syncAll()
		sendSnapshot(t, rep, logPosition{3, 5})
		rep.logs.Crash(rep.node)
		if err := rep.logs.Restart(rep.node); err != nil {
			t.Error(err)
		}
		wantLastEntry(t, rep, logPosition{3, 5})
		if rep.term() != 3 {
			t.Errorf("term %d, want 3", rep.term())
		}
	})
}

func TestRaftAcceptsEntriesThatOverlapSnapshot(t *testing.T) {
	withFollower(t, func(rep *replica) {
		sendSnapshot(t, rep, logPosition{2, 20})
		sendEntries(rep, 2, logPosition{2, 15}, 25)
		wantLastEntry(t, rep, logPosition{2, 25})
	})
}

func TestRaftRejectionSkipsConflictingTerm(t *testing.T) {
	withFollower(t, func(rep *replica) {
		if resp := sendEntries(rep, 4, logPosition{3, 8}, 10); resp.Success || resp.LastLog != 1 {
			t.Errorf("success %v, retry after index %d; want a rejection and 1", resp.Success, resp.LastLog)
		}
	})
}

// The leader of term 3 shares the follower's entries up to 5 and has committed 9 of its own. The
// follower may commit only up to the last entry of the request (figure 2 of the Raft paper).
func TestRaftCommitsNoEntryBeyondTheRequest(t *testing.T) {
	withFollower(t, func(rep *replica) {
		rep.server.appendEntries(&raft.AppendEntriesRequest{RPCHeader: leaderHeader(rep), Term: 3, PrevLogEntry: 5, PrevLogTerm: 2, LeaderCommitIndex: 9})
		rep.processOutput()
		rep.server.releaseCommit()
		if got := rep.inst.raft.CommitIndex(); got != 5 {
			t.Errorf("commit index %d, want 5", got)
		}
	})
}

func TestRaftRefusesVoteWhileLeaseMayHold(t *testing.T) {
	for name, c := range map[string]struct {
		before func(*replica) error
		want   bool
	}{
		"no leader": {func(*replica) error { return nil }, true},
		"heartbeat": {func(rep *replica) error {
			rep.election.onHeartbeat(&packet{from: rep.shard.replicas[0], term: 2})
			return nil
		}, false},
		"restart": {func(rep *replica) error {
			rep.logs.Crash(rep.node)
			return rep.logs.Restart(rep.node)
		}, false},
	} {
		withFollower(t, func(rep *replica) {
			rep.logs.DetectFailures()
			if err := c.before(rep); err != nil {
				t.Error(err)
			}
			a := rep.server.requestVote(&raft.RequestVoteRequest{
				RPCHeader: rep.shard.replicas[2].inst.header(), Term: 3, LastLogTerm: 2, LastLogIndex: 9, LeadershipTransfer: true,
			}, false)
			if got := a.Response.(*raft.RequestVoteResponse).Granted; got != c.want {
				t.Errorf("%s: granted %v, want %v", name, got, c.want)
			}
		})
	}
}

// This pins undocumented behaviour of the library: TimeoutNow starts an election without a
// pre-vote, and an empty AppendEntries of a later term returns a candidate to follower.
func TestRaftCandidateCampaignsAgain(t *testing.T) {
	withFollower(t, func(rep *replica) {
		for _, want := range []uint64{3, 5} {
			rep.election.campaign()
			if c := rep.client.conns[0].vote; c == nil || c.kind != callVote || c.term != want {
				t.Errorf("call %+v, want a vote request of term %d", c, want)
			}
		}
	})
}
