package tapir

import (
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

const x, y txnproto.Key = 1, 2

// store is a replica's validator with its versions.
type store struct {
	validator
	versions map[txnproto.Key]txnproto.Version
}

func newStore() *store {
	s := &store{versions: map[txnproto.Key]txnproto.Version{}}
	s.validator = validator{
		version: func(k txnproto.Key) txnproto.Version { return s.versions[k] },
		work:    &txnproto.Work{}, lastRead: map[txnproto.Key]txnproto.Timestamp{},
		scan: func(lo, hi txnproto.Key) (rows []txnproto.Row) {
			for k := lo; k < hi; k++ {
				rows = append(rows, txnproto.Row{Key: k, Version: s.versions[k]})
			}
			return rows
		},
	}
	return s
}

func (s *store) prepare(r *record) vote {
	v := s.validate(r)
	s.setPrepared(r, v.verdict == yes)
	return v
}

func (s *store) commit(r *record) {
	s.setPrepared(r, false)
	s.rememberReads(r)
	for _, p := range r.Puts {
		s.versions[p.Key] = txnproto.Version(r.ts)
	}
}

func reads(k txnproto.Key, v txnproto.Version, ts txnproto.Timestamp) *record {
	return &record{Footprint: &commit.Footprint{Reads: []commit.ReadVersion{{Key: k, Version: v}}}, ts: ts}
}

func scans(ts txnproto.Timestamp) *record {
	return &record{Footprint: &commit.Footprint{Scans: []commit.ScannedRange{{Lo: x, Hi: y}}}, ts: ts}
}

func writes(k txnproto.Key, ts txnproto.Timestamp) *record {
	return &record{Footprint: &commit.Footprint{Puts: []txnproto.Put{{Key: k}}}, ts: ts}
}

// T1 reads x and writes y at 10, and T2 reads y and writes x at 5. T2 prepares first at y, but reaches x after T1 has
// committed. The published validation knows only prepared reads, and so would commit both.
func TestWriteSkew(t *testing.T) {
	atX, atY := newStore(), newStore()
	t2AtY, t1AtX, t1AtY := reads(y, 0, 5), reads(x, 0, 10), writes(y, 10)
	for i, v := range []vote{atY.prepare(t2AtY), atX.prepare(t1AtX), atY.prepare(t1AtY)} {
		if v.verdict != yes {
			t.Fatalf("vote %d is %v, want yes", i+1, v)
		}
	}
	atX.commit(t1AtX)
	atY.commit(t1AtY)
	if got, want := atX.prepare(writes(x, 5)), (vote{retry, 10}); got != want {
		t.Errorf("the write of T2 gets %v, want %v", got, want)
	}
	atY.setPrepared(t2AtY, false)
	if got := atY.prepare(reads(y, 0, 11)); got.verdict != no {
		t.Errorf("the read of T2 gets %v at the later timestamp, want no", got)
	}
}

func TestVotes(t *testing.T) {
	for _, c := range []struct {
		name        string
		first, next *record
		committed   bool
		want        vote
	}{
		{"read under a prepared write", writes(x, 5), reads(x, 0, 9), false, vote{verdict: abstain}},
		{"read of a version that only other replicas have", writes(x, 5), reads(x, 5, 9), false, vote{verdict: yes}},
		{"overwritten read", writes(x, 5), reads(x, 0, 9), true, vote{verdict: no}},
		{"write below a prepared read", reads(x, 0, 9), writes(x, 5), false, vote{retry, 9}},
		{"write above a prepared read", reads(x, 0, 5), writes(x, 9), false, vote{verdict: yes}},
		{"write below a version", writes(x, 9), writes(x, 5), true, vote{retry, 9}},
		{"two prepared writes", writes(x, 9), writes(x, 5), false, vote{verdict: yes}},
		{"scan under a prepared write", writes(x, 5), scans(9), false, vote{verdict: abstain}},
		{"phantom", writes(x, 5), scans(9), true, vote{verdict: no}},
		{"write below a prepared scan", scans(9), writes(x, 5), false, vote{retry, 9}},
		{"write below a committed scan", scans(9), writes(x, 5), true, vote{retry, 9}},
		{"write beside a scan", scans(9), writes(y, 5), true, vote{verdict: yes}},
	} {
		s := newStore()
		if s.prepare(c.first); c.committed {
			s.commit(c.first)
		}
		if got := s.prepare(c.next); got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}

func TestResultOfTheSlowPath(t *testing.T) {
	ok, late, later, unsure, stale := vote{verdict: yes}, vote{retry, 5}, vote{retry, 9}, vote{verdict: abstain}, vote{verdict: no}
	for _, c := range [][4]vote{ // three votes, and their result
		{ok, ok, unsure, ok},
		{ok, ok, late, ok},
		{ok, ok, stale, stale},
		{ok, unsure, unsure, unsure},
		{ok, later, late, later},
		{ok, late, unsure, late},
		{late, unsure, unsure, unsure},
	} {
		if got := combine([]commit.Payload{c[0], c[1], c[2]}, 2); got != c[3] {
			t.Errorf("votes %v: got %v, want %v", c[:3], got, c[3])
		}
	}
}
