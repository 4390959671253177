package election

import (
	"interleave/internal/kernel/event"
	"interleave/txnproto/commit"
)

type kind uint8

const (
	probe kind = iota
	vacant
	request
	grant
)

// Message passes between the members of a group. It can be lost, duplicated and reordered.
type Message struct {
	kind kind
	from int
	// An answer repeats these two.
	term   event.Time // when the campaign began
	sentAt event.Time

	record  record  // the sender's newest
	durable version // of the record on its disk
}

// Bytes implements commit.Payload.
func (m Message) Bytes() int { return 32 + m.record.Bytes() }

// record is a checkpoint of the service. The zero value stands for none.
type record struct {
	version
	payload commit.Payload
}

func (r record) Bytes() int {
	const versionBytes = 16
	if r.payload == nil {
		return versionBytes
	}
	return versionBytes + r.payload.Bytes()
}

// version orders checkpoints by their term, which is identified by the time of its election.
type version struct {
	elected event.Time
	seq     int // from 1
}

func (v version) before(w version) bool {
	return v.elected < w.elected || v.elected == w.elected && v.seq < w.seq
}
