package deterministic

import "interleave/txnproto"

// The kinds of messages that a sequencer sends to other shards.
const (
	// msgHello is the handshake after a leader change, and is sent in both directions. The sender's
	// batches start at header.epoch, so the receiver must not wait for earlier ones.
	msgHello uint8 = iota
	// msgEpochInUse tells idle sequencers to close the epochs up to header.lastInUse.
	msgEpochInUse
	// msgBatch carries the receiver's part of the batch of header.epoch. It implies that the
	// sender's epochs since its previous msgBatch were empty.
	msgBatch
)

// header is the part that all messages have in common.
type header struct {
	incarnation uint64 // identifies the sender's leader
	epoch       uint64
	lastInUse   uint64 // every sequencer must close the epochs up to this one
}

func (h header) encode() [6]uint64 { return [6]uint64{h.incarnation, h.epoch, h.lastInUse} }

func decodeHeader(m *txnproto.PeerMessage) header {
	return header{incarnation: m.Args[0], epoch: m.Args[1], lastInUse: m.Args[2]}
}
