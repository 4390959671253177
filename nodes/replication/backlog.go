package replication

import (
	"encoding/binary"

	"interleave/nodes/internal/shardlog"
)

// backlog is a queue of encoded entries, which take a quarter of the memory of decoded ones. It holds
// what waits for a saturated log disk: several entries per client.
type backlog struct {
	blocks [][]byte // of entries, each preceded by its length
	head   int      // offset in blocks[0] of the oldest entry
	spare  []byte   // an empty block, or nil
	len    int
}

const (
	backlogBlock = 32 << 10
	// backlogSlack is the room that a block must have for another entry. A longer entry grows the block.
	backlogSlack = 1 << 10
)

func (b *backlog) push(e *shardlog.Entry) {
	if n := len(b.blocks); n == 0 || len(b.blocks[n-1]) > backlogBlock-backlogSlack {
		if b.spare == nil {
			b.spare = make([]byte, 0, backlogBlock)
		}
		b.blocks, b.spare = append(b.blocks, b.spare), nil
	}
	tail := &b.blocks[len(b.blocks)-1]
	*tail = shardlog.AppendSized(*tail, e)
	b.len++
}

// pop decodes the oldest entry into e, and removes it.
func (b *backlog) pop(e *shardlog.Entry) {
	block, start := b.blocks[0], b.head+4
	b.head = start + int(binary.LittleEndian.Uint32(block[b.head:]))
	if err := e.DecodeInPlace(block[start:b.head]); err != nil {
		panic(err)
	}
	if b.len--; b.head == len(block) {
		b.blocks, b.head, b.spare = dropFront(b.blocks, 1), 0, block[:0]
	}
}
