package pgbench

import (
	"slices"
	"time"

	"interleave/internal/base/message"
	"interleave/txnproto"
	"interleave/txnproto/engine/execmode"
	"interleave/workloads/sql"
)

// Params returns the protocol's parameters with those that the SQL sets, such as the journal mode.
func (w *Workload) Params(p *txnproto.Protocol, params txnproto.Params) txnproto.Params {
	return w.db.Params(p, params)
}

// SetClock gives now() the virtual time since the start. If p runs transactions ahead to predict
// their keys, an attempt sees one time throughout, or a key that contains it would never match.
func (w *Workload) SetClock(p *txnproto.Protocol, elapsed func() time.Duration) {
	w.db.SetClock(elapsed)
	if execmode.Of(p).NeedsAccessSet() {
		w.frozen = elapsed
	}
}

func (w *Workload) freezeClock(r *request) {
	if w.frozen != nil && !r.timed {
		r.timed = true
		r.before.session.FreezeClock(w.frozen())
		r.now.session.FreezeClock(w.frozen())
	}
}

// Levels returns the isolation levels that the transactions have asked for so far.
func (w *Workload) Levels() []txnproto.Level { return w.levels }

func (w *Workload) noteLevel(c *command, s *state) {
	if l := s.session.Level(nil); c.statement.Verb == sql.Works && !slices.Contains(w.levels, l) {
		w.levels = append(w.levels, l)
	}
}

// Server names the server that the protocol models, if it has several. Call it after SetProtocol.
func (w *Workload) Server() message.Message { return w.db.Server() }
