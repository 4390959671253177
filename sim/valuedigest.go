package sim

import (
	"bufio"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"hash"

	"interleave/txnproto"
)

// valueDigest is a SHA-256 hash of all committed writes, in order of installation. The run's main digest
// covers only keys and versions. Values are hashed separately so that the digests in stored results remain
// valid.
type valueDigest struct {
	hash  hash.Hash
	buf   []byte
	rows  rowFormatter  // nil if values are plain numbers and not references to rows
	trace *bufio.Writer // nil unless Options.Trace is set
}

// rowFormatter is a workload whose values are references to rows that the workload stores itself. The value digest
// hashes the row's text, because a hash of the reference would miss a change to the columns.
type rowFormatter interface {
	// AppendRow appends the row as one line of text, without the newline.
	AppendRow(b []byte, k txnproto.Key, v txnproto.Value) []byte
}

// valueDigestBuffer is how many bytes are buffered before they are hashed.
const valueDigestBuffer = 4096

func newValueDigest(w txnproto.Workload, trace *bufio.Writer) *valueDigest {
	rows, _ := w.(rowFormatter)
	return &valueDigest{hash: sha256.New(), rows: rows, trace: trace}
}

// add hashes one write. The encoding of a write is self-delimiting, so distinct sequences of writes have distinct
// encodings.
func (d *valueDigest) add(p *txnproto.Put) {
	b := binary.LittleEndian.AppendUint64(d.buf, uint64(p.Key))
	switch {
	case p.Deleted:
		d.buf = append(b, 'D')
	case d.rows != nil:
		d.buf = append(d.rows.AppendRow(append(b, 'R'), p.Key, p.Value), '\n')
	default:
		d.buf = binary.LittleEndian.AppendUint64(append(b, 'V'), uint64(p.Value))
	}
	if len(d.buf) >= valueDigestBuffer {
		d.flush()
	}
	if d.trace != nil {
		fmt.Fprintf(d.trace, "write key %d value %s\n", p.Key, d.format(p)) // runOn reports a write error when it flushes
	}
}

func (d *valueDigest) format(p *txnproto.Put) string {
	switch {
	case p.Deleted:
		return "deleted"
	case d.rows != nil:
		return string(d.rows.AppendRow(nil, p.Key, p.Value))
	default:
		return fmt.Sprint(p.Value)
	}
}

func (d *valueDigest) flush() {
	d.hash.Write(d.buf)
	d.buf = d.buf[:0]
}

// sum returns the digest in hexadecimal.
func (d *valueDigest) sum() string {
	d.flush()
	return hex.EncodeToString(d.hash.Sum(nil))
}
