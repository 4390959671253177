package foundationdb

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// resolver aborts a transaction if one of its read ranges has been written since its read version. It
// remembers the writes of all that it accepts, although another resolver may abort them.
type resolver struct {
	*worker
	lifetime version
	version  version                     // of the last batch resolved
	early    map[version]earlyResolution // by the version that they wait for
	replies  []*resolveReply             // that a proxy may ask for again, oldest first

	// The writes within the lifetime, oldest first, are numbered from expired+1. Those whose keys
	// hash alike are chained, newest first, so a search ends at the read version.
	writes  []write
	expired int
	chains  [1 << chainBits]int // the number of the newest write
}

const chainBits = 14

func (r *resolver) chain(k txnproto.Key) *int {
	return &r.chains[uint64(k)*0x9e3779b97f4a7c15>>(64-chainBits)]
}

type earlyResolution struct {
	*resolveRequest
	reply commit.Message
}

type write struct {
	key     txnproto.Key
	version version
	older   int // the next number in its chain
}

func newResolver(w *worker) *resolver {
	return &resolver{worker: w, lifetime: lifetime(w.Setting().Params), version: w.gen.start, early: map[version]earlyResolution{}}
}

func (r *resolver) onRequest(m *commit.Message) {
	request := m.Payload.(*resolveRequest)
	for len(r.replies) > 0 && r.replies[0].version <= request.committed {
		r.replies = r.replies[1:]
	}
	if request.version <= r.version {
		if i := slices.IndexFunc(r.replies, func(old *resolveReply) bool { return old.version == request.version }); i >= 0 {
			answer(r, m, r.replies[i])
		}
		return
	}
	r.early[request.prev] = earlyResolution{request, m.Reply(resolved)}
	for next, ok := r.early[r.version]; ok; next, ok = r.early[r.version] {
		delete(r.early, r.version)
		next.reply.Payload = r.resolve(next.resolveRequest)
		r.Send(next.reply)
	}
}

func (r *resolver) resolve(b *resolveRequest) *resolveReply {
	horizon := oldest(b.version, r.lifetime)
	for len(r.writes) > 0 && r.writes[0].version <= horizon {
		r.writes, r.expired = r.writes[1:], r.expired+1
	}
	reply := &resolveReply{b.header, make([]txnproto.AbortReason, len(b.txns))}
	for i, t := range b.txns {
		r.Charge(txnproto.Work{Checks: uint64(len(t.reads) + len(t.writes))})
		switch {
		case len(t.reads) > 0 && t.readVersion < horizon:
			reply.verdicts[i] = tooOld
		case slices.ContainsFunc(t.reads, func(read keyRange) bool { return r.writtenSince(t.readVersion, read) }):
			reply.verdicts[i] = txnproto.Validation
		default:
			for _, k := range t.writes {
				r.writes = append(r.writes, write{k, b.versionOf(i), *r.chain(k)})
				*r.chain(k) = r.expired + len(r.writes)
			}
		}
	}
	r.version, r.replies = b.version, append(r.replies, reply)
	return reply
}

func (r *resolver) writtenSince(v version, read keyRange) bool {
	if read.hi == read.lo+1 {
		for i := *r.chain(read.lo) - r.expired - 1; i >= 0 && r.writes[i].version > v; i = r.writes[i].older - r.expired - 1 {
			if r.writes[i].key == read.lo {
				return true
			}
		}
		return false
	}
	for i := len(r.writes) - 1; i >= 0 && r.writes[i].version > v; i-- {
		if k := r.writes[i].key; read.lo <= k && k < read.hi {
			return true
		}
	}
	return false
}
