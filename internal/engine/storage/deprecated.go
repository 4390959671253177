package storage

import "interleave/txnproto"

// absenter is a workload that describes its gaps with the 0.1 form of txnproto.Sparse.
type absenter interface {
	InitialKeys() uint64
	Absent(k txnproto.Key) bool
}

// legacySparse adapts an absenter. It returns nil for any other workload.
func legacySparse(w txnproto.Workload) txnproto.Sparse {
	if a, ok := w.(absenter); ok {
		return absentKeys{a}
	}
	return nil
}

type absentKeys struct{ absenter }

func (a absentKeys) From(k txnproto.Key) (txnproto.Key, bool) {
	for end := txnproto.Key(a.InitialKeys()); k < end; k++ {
		if !a.Absent(k) {
			return k, true
		}
	}
	return 0, false
}
