package nodes

import (
	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// commitState is the progress of a commit at its coordinator.
type commitState uint8

const (
	commitFree     commitState = iota
	commitVoting               // collecting votes, including the local one
	commitStamping             // all voted yes; waiting for the oracle's timestamp
	commitLogging              // the commit decision is being logged
	commitDecided              // committed; waiting for acknowledgements
)

// vote is a participant's state as its coordinator knows it.
type vote uint8

const (
	voteNone     vote = iota // outstanding
	voteYes                  // prepared, and must acknowledge a commit
	voteReadOnly             // prepared, read-only; still protects its reads
	voteDropped              // read-only, and already released
	voteNo                   // aborted
	voteAcked                // has applied and logged the decision
)

// commitRecord is one commit at its coordinator.
type commitRecord struct {
	state        commitState
	index        int32 // in coordinator.records
	info         txnproto.Info
	opSeq        int32
	key          uint64
	local        *branch            // the coordinator's own branch
	participants []wire.Participant // the coordinator first
	votes        []vote             // by participant
	puts         [][]txnproto.Put   // by participant, if votes carry writes
	waiting      int                // votes outstanding
	unacked      int
	ticks        int32 // of failure detection, since its prepares or decisions were first sent
	readOnly     bool  // no participant has writes
	wrote        int32 // rows written by all participants
	agreed       txnproto.Vote
	parts        wire.Parts
	localDone    event.Time         // when the local branch was prepared
	decided      event.Time         // when the last vote arrived
	maxPrepareTS txnproto.Timestamp // over all branches
}

// reset empties co. Its slices keep their memory.
func (co *commitRecord) reset() {
	index, participants, votes, puts := co.index, co.participants[:0], co.votes[:0], co.puts[:0]
	*co = commitRecord{} // in place: a literal with these fields would be built elsewhere and copied
	co.index, co.participants, co.votes, co.puts = index, participants, votes, puts
}

// indexOf returns the index of shard s among the participants, or -1.
func (co *commitRecord) indexOf(s txnproto.ShardID) int {
	for i := range co.participants {
		if co.participants[i].Shard == s {
			return i
		}
	}
	return -1
}

// awaits reports whether participant i owes a vote or an acknowledgement.
func (co *commitRecord) awaits(i int) bool {
	return co.state == commitVoting && co.votes[i] == voteNone || co.state == commitDecided && co.votes[i] == voteYes
}

// setPuts stores a copy of participant i's writes.
func (co *commitRecord) setPuts(i int, puts []txnproto.Put) {
	for i >= len(co.puts) {
		if len(co.puts) < cap(co.puts) {
			co.puts = co.puts[:len(co.puts)+1] // reuses an earlier commit's memory
			co.puts[len(co.puts)-1] = co.puts[len(co.puts)-1][:0]
		} else {
			co.puts = append(co.puts, nil)
		}
	}
	co.puts[i] = append(co.puts[i][:0], puts...)
}

func (co *commitRecord) setCommitTS(ts txnproto.Timestamp) {
	co.info.CommitTS, co.local.tx.CommitTS = ts, ts
}
