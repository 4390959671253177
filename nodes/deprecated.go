package nodes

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

// overrideTimestamps applies the deprecated timestamp functions of c to clients.
func (c *Config) overrideTimestamps(clients Clients) Clients {
	if c.NewTS == nil && c.NewestTS == nil && c.OldestTS == nil {
		return clients
	}
	return timestampOverride{clients, c}
}

type timestampOverride struct {
	Clients
	cfg *Config
}

func (o timestampOverride) NewTS() txnproto.Timestamp {
	if o.cfg.NewTS != nil {
		return o.cfg.NewTS()
	}
	return o.Clients.NewTS()
}

func (o timestampOverride) NewestTS() txnproto.Timestamp {
	if o.cfg.NewestTS != nil {
		return o.cfg.NewestTS()
	}
	return o.Clients.NewestTS()
}

func (o timestampOverride) OldestTS() txnproto.Timestamp {
	if o.cfg.OldestTS != nil {
		return o.cfg.OldestTS()
	}
	return o.Clients.OldestTS()
}
