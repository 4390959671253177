package commit

import (
	"encoding/binary"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// Input is a transaction that a client has submitted to an [Executor]. It stands for the program
// and its arguments. The executor carries it to every shard that executes it.
type Input struct {
	Tx   txnproto.Info
	Seed uint64 // determines its service times; see Message.Seed
	// Procedure is set only by Round.Input.
	Procedure *Procedure

	// For the engine:
	Call      int32      // the client's sequence number
	Latency   wire.Parts // up to Since
	Since     event.Time
	Recovered bool // read from a log, so the time from Since on is the cost of a failover
}

// AppendTo appends the encoding of in, for a Note.
func (in *Input) AppendTo(b []byte) []byte {
	le, tx := binary.LittleEndian, &in.Tx
	for _, word := range [...]uint64{
		uint64(tx.ID), uint64(tx.Request), uint64(tx.TS), uint64(tx.FirstTS), in.Seed, uint64(in.Since),
		pair(int32(tx.Client), in.Call), pair(int32(tx.Attempt), int32(tx.Hits)),
	} {
		b = le.AppendUint64(b, word)
	}
	readOnly := byte(0)
	if tx.ReadOnly {
		readOnly = 1
	}
	return append(b, byte(tx.Class), byte(tx.Level), readOnly, byte(tx.Priority))
}

func pair(low, high int32) uint64 { return uint64(uint32(low)) | uint64(uint32(high))<<32 }

// Decode reads what AppendTo has written at the start of b, and returns the rest of b.
func (in *Input) Decode(b []byte) (rest []byte) {
	word := func(i int) uint64 { return binary.LittleEndian.Uint64(b[8*i:]) }
	tail := b[8*8:]
	*in = Input{
		Tx: txnproto.Info{
			ID: txnproto.TxnID(word(0)), Request: txnproto.RequestID(word(1)),
			TS: txnproto.Timestamp(word(2)), FirstTS: txnproto.Timestamp(word(3)),
			Client: txnproto.ClientID(word(6)), Attempt: int(int32(word(7))), Hits: int(word(7) >> 32),
			Class: txnproto.ClassID(tail[0]), Level: txnproto.Level(tail[1]), ReadOnly: tail[2] != 0, Priority: txnproto.Priority(tail[3]),
		},
		Seed: word(4), Since: event.Time(word(5)), Call: int32(word(6) >> 32), Recovered: true,
	}
	return tail[4:]
}

// ReadSet is what a transaction has read at one shard.
type ReadSet struct {
	Rows   []txnproto.Row // in the order of the claims; a range has its deleted rows too
	Purged []txnproto.Row // placeholders for those that a claim with OmitPurged has left out
	// Stale is set by the executor if a claimed range has changed since the reconnaissance. The
	// attempt then aborts.
	Stale bool

	// For the engine, which explains the wait for these rows:
	ReadAt        event.Time
	LockWait      time.Duration
	AfterFailover bool
	FetchedAt     event.Time
	Latency       wire.Parts // of the transaction, up to FetchedAt
}
