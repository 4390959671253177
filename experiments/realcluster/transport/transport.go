// Package transport connects the processes of a real cluster. It has their messages, authenticates their connections,
// and adds the delay of --network.
//
// A node has one connection to the commanding process, which carries commands and the messages of all clients. During a
// run it also has one to each other node, and those that hashicorp/raft opens.
package transport

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync"
	"time"

	"interleave/experiments/realcluster/machine"
)

const (
	MaxMessageBytes = 64 << 20 // bytes of a message of a measured run, including a batch or a snapshot of Raft
	// keepalivesPerSilence is how many keepalives a connection sends during MaxSilence.
	keepalivesPerSilence = 8
)

// MaxSilence is how long a connection may be silent before its peer counts as dead. Tests raise it before they open a
// connection, so that a busy machine cannot fail them.
var MaxSilence = 8 * time.Second

// ErrTooLarge is the error for a message above MaxMessageBytes.
var ErrTooLarge = fmt.Errorf("a message is larger than %d MiB", MaxMessageBytes>>20)

// Conn exchanges messages. Each is a frame: its length in four bytes, its part of a gob stream, and its padding.
type Conn struct {
	ctx    context.Context
	cancel context.CancelCauseFunc
	raw    net.Conn
	outbox *machine.Queue[*Message]

	writing  sync.Mutex // guards the next four fields
	writer   *bufio.Writer
	encoder  *gob.Encoder
	outgoing bytes.Buffer
	zeros    []byte

	reader   *bufio.Reader
	decoder  *gob.Decoder
	incoming bytes.Buffer
}

// NewConn takes over an authenticated connection. It closes it after an error, or when ctx is done.
func NewConn(ctx context.Context, raw net.Conn) *Conn {
	c := &Conn{raw: raw, writer: bufio.NewWriterSize(raw, 64<<10), reader: bufio.NewReader(raw)}
	c.ctx, c.cancel = context.WithCancelCause(ctx)
	c.encoder, c.decoder = gob.NewEncoder(&c.outgoing), gob.NewDecoder(&c.incoming)
	c.outbox = machine.NewQueue(c.ctx, c.write)
	go func() {
		defer raw.Close()
		for ticks := time.Tick(MaxSilence / keepalivesPerSilence); ; {
			select {
			case <-ticks:
				c.Send(&Message{Kind: Keepalive})
			case <-c.ctx.Done():
				return
			}
		}
	}()
	return c
}

// Context returns a context that ends with the connection, and has the reason as its cause.
func (c *Conn) Context() context.Context { return c.ctx }

// Send queues m, which must not change afterwards. Receive reports any error.
func (c *Conn) Send(m *Message) { c.outbox.Put(m) }

// CloseWith tries to send a last message, ahead of any that are queued, and closes the connection.
func (c *Conn) CloseWith(last *Message) {
	_ = c.raw.SetWriteDeadline(time.Now().Add(MaxSilence / keepalivesPerSilence)) // The peer may have stopped reading.
	c.write([]*Message{last})
	c.cancel(net.ErrClosed)
}

func (c *Conn) write(batch []*Message) {
	c.writing.Lock()
	defer c.writing.Unlock()
	for _, m := range batch {
		if err := c.encoder.Encode(m); err != nil {
			c.cancel(err)
			return
		}
		size := c.outgoing.Len() + m.Padding
		if size > MaxMessageBytes {
			size = MaxMessageBytes + 1 // The receiver reports the error, because this connection cannot.
		} else if len(c.zeros) < m.Padding {
			c.zeros = make([]byte, m.Padding)
		}
		// A bufio.Writer keeps its first error for Flush.
		_ = binary.Write(c.writer, binary.BigEndian, uint32(size))
		_, _ = c.outgoing.WriteTo(c.writer)
		_, _ = c.writer.Write(c.zeros[:min(m.Padding, len(c.zeros))])
	}
	if err := c.writer.Flush(); err != nil {
		c.cancel(describe(err))
	}
}

// Receive returns the next message. Only one goroutine may call it.
func (c *Conn) Receive() (*Message, error) {
	for {
		m := &Message{}
		if err := c.read(m); err != nil {
			c.cancel(describe(err))
			return nil, context.Cause(c.ctx)
		}
		if m.Kind != Keepalive {
			return m, nil
		}
	}
}

func (c *Conn) read(m *Message) error {
	_ = c.raw.SetReadDeadline(time.Now().Add(MaxSilence)) // If this fails, so does the read.
	var size uint32
	if err := binary.Read(c.reader, binary.BigEndian, &size); err != nil {
		return err
	}
	if size > MaxMessageBytes {
		return ErrTooLarge
	}
	c.incoming.Reset()
	if _, err := io.CopyN(&c.incoming, c.reader, int64(size)); err != nil {
		return err
	}
	return c.decoder.Decode(m)
}

// describe replaces the many ways in which a peer can disappear with two errors.
func describe(err error) error {
	switch {
	case errors.Is(err, os.ErrDeadlineExceeded):
		return fmt.Errorf("it has been silent for %v", MaxSilence)
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF), errors.As(err, new(*net.OpError)):
		return errors.New("its connection has closed")
	default:
		return err
	}
}
