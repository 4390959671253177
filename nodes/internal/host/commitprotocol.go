package host

import (
	"fmt"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// commitProtocol is a cluster's commit protocol. It checks what the protocol's roles pass to the
// engine, so that a mistake is reported where it is made.
type commitProtocol struct {
	*commit.Protocol
	setting commit.Setting
	shards  int

	// What a role is being called with. All hosts use the same memory, so that it stays in the cache.
	received commit.Message
	logged   commit.Record
}

// isRoleKind reports whether k is a kind of message that the roles of a commit protocol send.
func isRoleKind(k wire.MsgKind) bool {
	return k >= wire.MsgPrepare && k <= wire.MsgInquire || k >= wire.FirstProtocolKind
}

// misuse returns the message of a panic for a role that breaks the contract of package commit.
func (p *commitProtocol) misuse(tx *txnproto.Info, format string, args ...any) string {
	return fmt.Sprintf("nodes: commit protocol %s: %v: %s", p.Name, tx.ID, fmt.Sprintf(format, args...))
}

func (p *commitProtocol) checkMessage(m *wire.Message) {
	k, to := commit.Kind(m.Kind), m.Shard
	if shared := k >= commit.Prepare && k <= commit.Inquire || k == commit.Rows; !shared && (k < commit.FirstKind || int(k-commit.FirstKind) >= len(p.Messages)) {
		panic(p.misuse(&m.Tx, "message of kind %d: want Prepare, Vote, Decide, Ack, Inquire or one declared in Protocol.Messages", k))
	}
	if to == m.From || int(to) >= p.shards || to < 0 && !(to == commit.Client && p.NewDriver != nil || to < commit.Client && p.Services != nil) {
		panic(p.misuse(&m.Tx, "message from %v to %v: want another of the %d shards", m.From, to, p.shards))
	}
}

func (p *commitProtocol) checkRecord(r *commit.Record) {
	installs := r.Effect == commit.Commit || r.Effect == commit.Install || r.Effect == commit.Finish && r.Outcome == txnproto.Committed
	switch {
	case r.Effect < commit.Stage || r.Effect > commit.Keep:
		panic(p.misuse(&r.Tx, "record with effect %d: want Stage, Finish, Commit, Install or Keep", r.Effect))
	case r.Effect == commit.Finish && r.Outcome == txnproto.Undecided:
		panic(p.misuse(&r.Tx, "Finish record without an Outcome: want Committed or Aborted"))
	case (r.Effect == commit.Install && p.Services == nil || len(r.Remote) > 0) && !p.UnloggedWrites:
		panic(p.misuse(&r.Tx, "Install records and Remote need Protocol.UnloggedWrites"))
	case len(r.Remote) > 0 && (r.Effect != commit.Commit || len(r.Remote) != len(r.Shards)):
		panic(p.misuse(&r.Tx, "record with Remote for %d of %d Shards: want a Commit with one for each", len(r.Remote), len(r.Shards)))
	case len(r.Guards) > 0 && r.Effect != commit.Commit:
		panic(p.misuse(&r.Tx, "record with Guards and effect %d: want Commit", r.Effect))
	case installs && r.Tx.CommitTS == 0 && p.setting.Controller.Versioning == txnproto.VersionByCommit:
		advice := "see Coordination.Stamp and Branch.Learn, or refuse the setting"
		if p.setting.Timestamps == commit.Clocks {
			advice += "; with clocks, Stamp yields 0 unless the controller has Protocol.ClockCommit and calls Host.PrepareTS"
		}
		panic(p.misuse(&r.Tx, "commit record without Tx.CommitTS, by which %s numbers its versions: %s", p.setting.Controller.Name, advice))
	}
}
