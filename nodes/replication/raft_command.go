package replication

import (
	"encoding/binary"

	"interleave/nodes/internal/shardlog"
)

// A command is the data of a log entry: a header with the number of rows that the Entry writes,
// followed by the encoded Entry. The modelled size depends on both.
const commandHead = 4

// commandBytes is Entry.Size of an encoded command.
func commandBytes(b []byte, valueBytes int) int {
	return len(b) - commandHead - shardlog.NoteBytes(b[commandHead:]) + commandRows(b)*valueBytes
}

// commandRows is rowsOf for an encoded command.
func commandRows(b []byte) int { return int(binary.LittleEndian.Uint32(b)) }

// commandBuffer is the unused remainder of the block of memory that commands are encoded into, back to
// back. A command's capacity extends over its successors, which lets raftLog join them: it must
// not be appended to.
type commandBuffer []byte

const commandBlockBytes = 16 << 10

func (c *commandBuffer) encode(e *shardlog.Entry) []byte {
	if size := commandHead + e.Size(0) + 4 + len(e.Data); size > cap(*c) {
		*c = make([]byte, 0, max(size, commandBlockBytes))
	}
	b := e.AppendTo(binary.LittleEndian.AppendUint32(*c, uint32(rowsOf(e))))
	*c = b[len(b):]
	return b
}

func decodeCommand(b []byte, e *shardlog.Entry) error { return e.DecodeInPlace(b[commandHead:]) }
