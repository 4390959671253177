package tapir

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/keymap"
)

// verdict is the kind of a vote.
type verdict uint8

const (
	yes     verdict = iota
	retry           // a write comes too late for a read or a newer version, but may succeed at a later timestamp
	abstain         // a prepared transaction may overwrite a read
	no              // a committed one has
)

// vote is a replica's answer to a prepare, or the result of a shard.
type vote struct {
	verdict verdict
	above   txnproto.Timestamp // of a retry
}

func (vote) Bytes() int { return 9 }

// reason returns why a vote other than yes aborts an attempt.
func (v vote) reason() txnproto.AbortReason {
	return [...]txnproto.AbortReason{retry: txnproto.TSOrder, abstain: abstained, no: txnproto.Validation}[v.verdict]
}

// record is a transaction at one replica.
type record struct {
	*commit.Footprint
	ts       txnproto.Timestamp
	prepared bool
}

// access is a prepared read or write of a row.
type access struct {
	by     *record
	writes bool
}

// validator has the prepared transactions of a replica, and the timestamps of its committed reads.
type validator struct {
	version func(txnproto.Key) txnproto.Version
	scan    func(lo, hi txnproto.Key) []txnproto.Row
	work    *txnproto.Work

	rows     keymap.Ordered[[]access]
	scanners []*record // prepared
	lastRead map[txnproto.Key]txnproto.Timestamp
	lastScan keymap.RangeMax
}

// validate returns the vote on r, which is not prepared.
func (v *validator) validate(r *record) vote {
	worst := yes
	for _, read := range r.Reads {
		others, _ := v.rows.Get(read.Key)
		worst = max(worst, v.checkVersion(v.version(read.Key), read.Version), v.checkWriters(others, read.Version))
	}
	for i := range r.Scans {
		worst = max(worst, v.checkScan(&r.Scans[i]))
	}
	if worst != yes {
		return vote{verdict: worst}
	}
	var latest txnproto.Timestamp
	for i := range r.Puts {
		latest = max(latest, v.latestAccess(r.Puts[i].Key))
	}
	if latest >= r.ts {
		return vote{retry, latest}
	}
	return vote{verdict: yes}
}

// checkVersion compares a read with the replica's version of its row. That is older if the replica lags.
func (v *validator) checkVersion(stored, read txnproto.Version) verdict {
	if v.work.Checks++; stored > read {
		return no
	}
	return yes
}

// checkWriters compares a read with the prepared accesses to its row.
func (v *validator) checkWriters(others []access, read txnproto.Version) verdict {
	v.work.Steps += uint64(len(others))
	if slices.ContainsFunc(others, func(a access) bool { return a.writes && txnproto.Version(a.by.ts) > read }) {
		return abstain
	}
	return yes
}

func (v *validator) checkScan(s *commit.ScannedRange) verdict {
	seen := func(k txnproto.Key) txnproto.Version {
		if at, ok := slices.BinarySearchFunc(s.Seen, k, func(r commit.ReadVersion, k txnproto.Key) int { return cmp.Compare(r.Key, k) }); ok {
			return s.Seen[at].Version
		}
		return 0
	}
	worst := yes
	for _, row := range v.scan(s.Lo, s.Hi) {
		worst = max(worst, v.checkVersion(row.Version, seen(row.Key)))
	}
	for k, others := range v.rows.Range(s.Lo, s.Hi) {
		worst = max(worst, v.checkWriters(others, seen(k)))
	}
	return worst
}

// latestAccess returns the timestamp that a write of k must exceed.
func (v *validator) latestAccess(k txnproto.Key) txnproto.Timestamp {
	latest := max(txnproto.Timestamp(v.version(k)), v.lastRead[k], v.lastScan.At(k))
	others, _ := v.rows.Get(k)
	for _, a := range others {
		if !a.writes {
			latest = max(latest, a.by.ts)
		}
	}
	for _, r := range v.scanners {
		if slices.ContainsFunc(r.Scans, func(s commit.ScannedRange) bool { return s.Lo <= k && k < s.Hi }) {
			latest = max(latest, r.ts)
		}
	}
	v.work.Checks++
	v.work.Steps += uint64(len(others) + len(v.scanners))
	return latest
}

// setPrepared adds r to the prepared transactions, or removes it.
func (v *validator) setPrepared(r *record, prepared bool) {
	if r.prepared == prepared {
		return
	}
	r.prepared = prepared
	update := func(k txnproto.Key, writes bool) {
		list, _ := v.rows.Get(k)
		if prepared {
			v.rows.Set(k, append(list, access{r, writes}))
		} else if list = slices.DeleteFunc(list, func(a access) bool { return a.by == r }); len(list) > 0 {
			v.rows.Set(k, list)
		} else {
			v.rows.Delete(k)
		}
	}
	for _, read := range r.Reads {
		update(read.Key, false)
	}
	for i := range r.Puts {
		update(r.Puts[i].Key, true)
	}
	if !prepared {
		v.scanners = slices.DeleteFunc(v.scanners, func(other *record) bool { return other == r })
	} else if len(r.Scans) > 0 {
		v.scanners = append(v.scanners, r)
	}
}

// rememberReads records the reads of a committed transaction.
func (v *validator) rememberReads(r *record) {
	for _, read := range r.Reads {
		v.lastRead[read.Key] = max(v.lastRead[read.Key], r.ts)
	}
	for _, s := range r.Scans {
		v.lastScan.Raise(s.Lo, s.Hi, r.ts)
	}
}
