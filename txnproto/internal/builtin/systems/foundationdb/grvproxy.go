package foundationdb

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// grvProxy hands out read versions. A version is current if the sequencer has given it after the request
// arrived, and no log was locked by then: a later epoch could otherwise have newer commits.
//
// Answers about a batch also hold for all earlier ones, so a client's repeated request makes up for a
// lost message.
type grvProxy struct {
	*worker
	batcher batcher
	batches int
	waiting []readRequest // oldest first

	version   version
	sequenced int                      // the newest batch that the sequencer has answered
	confirmed map[txnproto.ShardID]int // likewise for each log
	slow      int                      // the newest batch in remoteChecks
}

type readRequest struct {
	batch int
	reply commit.Message
}

func newGRVProxy(w *worker) *grvProxy {
	return &grvProxy{worker: w, batcher: batcher{interval: w.Setting().Params.Duration("read-batch")}, confirmed: map[txnproto.ShardID]int{}}
}

func (p *grvProxy) onRequest(m *commit.Message) {
	p.waiting = append(p.waiting, readRequest{p.batches + 1, m.Reply(readVersion)})
	p.batcher.add(p.worker, p.closeBatch)
}

func (p *grvProxy) closeBatch() {
	p.batches++
	readBatches.Add(p.Stats(), 1)
	h := header{epoch: p.gen.epoch, batch: p.batches, sentAt: p.Now()}
	p.Send(commit.Message{Kind: getLiveVersion, To: p.gen.sequencer, Payload: h})
	for _, log := range p.gen.logs {
		p.Send(commit.Message{Kind: confirmEpoch, To: log, Payload: h})
	}
}

func (p *grvProxy) onReply(m *commit.Message, h header) {
	if m.Kind == liveVersion {
		p.version, p.sequenced = max(p.version, h.version), max(p.sequenced, h.batch)
	} else {
		p.confirmed[m.From] = max(p.confirmed[m.From], h.batch)
		if h.batch > p.slow && p.Now().Sub(h.sentAt) > remoteRoundTrip {
			p.slow = h.batch
			remoteChecks.Add(p.Stats(), 1)
		}
	}
	done := p.sequenced
	for _, log := range p.gen.logs {
		done = min(done, p.confirmed[log])
	}
	for ; len(p.waiting) > 0 && p.waiting[0].batch <= done; p.waiting = p.waiting[1:] {
		reply := p.waiting[0].reply
		reply.Payload = header{version: p.version}
		p.Send(reply)
	}
}
