package shard

import (
	"encoding/binary"

	"interleave/nodes/storage/codec"
	"interleave/txnproto"
)

type entryKind uint8

const (
	stageEntry  entryKind = iota // a participant's writes, which are in doubt
	commitEntry                  // the coordinator's decision, with its own writes
	finishEntry                  // a participant's staged writes have committed
)

// Entry is an entry of a shard's log. Its encoding does not outlive a run, so it has no version.
type Entry struct {
	header
	puts         []txnproto.Put
	participants []txnproto.ShardID // those that must learn of a commitEntry
	forget       []txnproto.TxnID   // staged transactions that have aborted
}

// header is the part of an entry that has a fixed size.
type header struct {
	Kind        entryKind
	Txn         txnproto.TxnID
	Client      txnproto.ClientID
	Coordinator txnproto.ShardID
	Version     txnproto.Version // of the writes, if versions are timestamps
	Watermark   txnproto.Version // no snapshot is older
}

func (e *Entry) appendTo(b []byte) []byte {
	b, _ = binary.Append(b, binary.LittleEndian, &e.header) // It fails only for a type of variable size.
	return appendList(appendList(appendList(b, e.puts), e.participants), e.forget)
}

func readEntry(r *codec.Reader) *Entry {
	e := &Entry{}
	_, _ = binary.Decode(r.Take(binary.Size(&e.header)), binary.LittleEndian, &e.header) // Take pads, and sets r.Bad.
	e.puts = readList[txnproto.Put](r)
	e.participants = readList[txnproto.ShardID](r)
	e.forget = readList[txnproto.TxnID](r)
	return e
}

type listElement interface {
	txnproto.Put | txnproto.ShardID | txnproto.TxnID
}

func appendList[T listElement](b []byte, list []T) []byte {
	b = binary.LittleEndian.AppendUint32(b, uint32(len(list)))
	b, _ = binary.Append(b, binary.LittleEndian, list)
	return b
}

func readList[T listElement](r *codec.Reader) (list []T) {
	for n := r.U32(); n > 0 && !r.Bad; n-- {
		var element T
		_, _ = binary.Decode(r.Take(binary.Size(element)), binary.LittleEndian, &element)
		list = append(list, element)
	}
	return list
}
