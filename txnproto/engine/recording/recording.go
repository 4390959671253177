package recording

import (
	"fmt"
	"io"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/history"
)

// Recorder converts the commits and writes of a run, and adds them to a history.
type Recorder struct {
	*history.Recorder
	levels [txnproto.NumLevels]history.Level // guaranteed level, by requested level; NoLevel means the run's level
	dirty  int                               // number of committed transactions with dirty reads
	commit history.Commit
	writes []history.Write
	puts   []txnproto.Put
}

// New returns a recorder with an empty history. It checks each transaction against the isolation level
// that p guarantees to it.
func New(opt history.Options, p *txnproto.Protocol, params txnproto.Params) (*Recorder, error) {
	var err error
	if opt.Promised, err = history.ParseLevel(p.Promised(params)); err != nil {
		return nil, err
	}
	r := &Recorder{}
	for l := range r.levels {
		level, err := history.ParseLevel(p.PromisedTo(txnproto.Level(l), params))
		if err != nil {
			return nil, err
		}
		if level != opt.Promised {
			r.levels[l] = level
		}
	}
	r.Recorder = history.NewRecorder(opt)
	return r, nil
}

// Committed implements txnproto.Recorder.
func (r *Recorder) Committed(c *client.CommitRecord) {
	h := &r.commit
	h.Txn, h.Request = history.TxnID(c.Txn), history.RequestID(c.Request)
	if c.Earlier > 0 { // the request has already committed an earlier transaction
		h.Request = 0
	}
	h.Client, h.Class = uint32(c.Client), uint16(c.Class)
	h.Begin, h.End = history.Time(c.Begin), history.Time(c.End)
	h.Level = r.levels[c.Level]
	if c.LeftSnapshot { // it read outside its snapshot, which the modelled system allows
		h.Level = r.levels[txnproto.ReadCommitted]
	}
	if c.DirtyReads {
		r.dirty++
	}
	h.Writes = c.Wrote
	if c.Wrote < 0 {
		h.Writes = history.WritesUnknown
	}
	h.Reads = appendReads(h.Reads[:0], c.Reads)
	n := len(c.Scans)
	h.Scans = slices.Grow(h.Scans[:0], n)[:n] // reuses each scan's Seen slice
	for i := range c.Scans {
		s, d := &c.Scans[i], &h.Scans[i]
		d.Lo, d.Hi, d.Shard = history.Key(s.Lo), history.Key(s.Hi), history.ShardID(s.Shard)
		d.Seen = appendReads(d.Seen[:0], s.Seen)
	}
	r.Recorder.Commit(h)
}

// DirtyReaders returns how many committed transactions read uncommitted writes.
func (r *Recorder) DirtyReaders() int { return r.dirty }

// Check checks the history. Dirty reads are not recorded in it, but if there were any, the level found is
// at most read uncommitted.
func (r *Recorder) Check() *history.Result {
	res := r.Recorder.Check()
	if r.dirty > 0 {
		res.Found = min(res.Found, history.ReadUncommitted)
	}
	return res
}

func appendReads(to []history.Read, from []client.ReadVersion) []history.Read {
	for i := range from {
		to = append(to, history.Read{Key: history.Key(from[i].Key), Version: history.Version(from[i].Version)})
	}
	return to
}

// Installed records the versions that a shard has installed for txn.
func (r *Recorder) Installed(shard txnproto.ShardID, txn txnproto.TxnID, puts []txnproto.Put) {
	r.writes = r.writes[:0]
	for i := range puts {
		p := &puts[i]
		r.writes = append(r.writes, history.Write{
			Key: history.Key(p.Key), Version: history.Version(p.Version), Tombstone: p.Deleted, Value: int64(p.Value),
		})
	}
	r.Recorder.Install(history.TxnID(txn), history.ShardID(shard), r.writes)
}

// TakenBack records that txn aborted after other transactions could read its writes. Only the puts that
// have a version were visible, so it ignores the others.
func (r *Recorder) TakenBack(shard txnproto.ShardID, txn txnproto.TxnID, puts []txnproto.Put) {
	r.puts = r.puts[:0]
	for i := range puts {
		if puts[i].Version != 0 {
			r.puts = append(r.puts, puts[i])
		}
	}
	r.Installed(shard, txn, r.puts)
	r.Recorder.Abort(history.TxnID(txn))
}

// WriteFile writes the history to w, as a history file.
func (r *Recorder) WriteFile(w io.Writer, h history.Header) error {
	fw, err := history.NewWriter(w, h)
	if err != nil {
		return err
	}
	if err := r.Recorder.Replay(fw); err != nil {
		return err
	}
	if err := fw.Close(); err != nil {
		return fmt.Errorf("writing the history: %w", err)
	}
	return nil
}

// Weakest returns the weakest isolation level that p guarantees to transactions that request any of the
// given levels. If none is given, it returns p's default level.
func Weakest(p *txnproto.Protocol, params txnproto.Params, asked []txnproto.Level) string {
	name, weakest := p.Promised(params), history.NoLevel
	for _, l := range asked {
		promised := p.PromisedTo(l, params)
		if level, err := history.ParseLevel(promised); err == nil && (weakest == history.NoLevel || level < weakest) {
			name, weakest = promised, level
		}
	}
	return name
}
