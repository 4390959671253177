package main

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"net"
	"strconv"

	"github.com/jackc/pgx/v5/pgproto3"

	"interleave/txnproto"
)

// postgresConn is a connection that speaks the wire protocol itself, so that every round trip is explicit.
// Statements are prepared with their first use. Their results must have the columns of the table.
type postgresConn struct {
	conn     net.Conn
	frontend *pgproto3.Frontend
	prepared map[string]string // statement names by text
	unread   int               // batches that were sent, and whose results were not received
	detach   func() bool
}

// dialPostgres returns a connection that is closed once ctx is done.
func dialPostgres(ctx context.Context, socket string) (*postgresConn, error) {
	conn, err := net.Dial("unix", socket)
	if err != nil {
		return nil, err
	}
	c := &postgresConn{conn: conn, frontend: pgproto3.NewFrontend(conn, conn), prepared: map[string]string{}, unread: 1}
	c.detach = context.AfterFunc(ctx, func() { conn.Close() })
	c.frontend.Send(&pgproto3.StartupMessage{
		ProtocolVersion: pgproto3.ProtocolVersion30, Parameters: map[string]string{"user": "postgres", "enable_seqscan": "off", "jit": "off"},
	})
	if err = c.frontend.Flush(); err == nil {
		_, err = c.receive()
	}
	if err != nil {
		c.close()
		return nil, err
	}
	return c, nil
}

func (c *postgresConn) close() {
	c.detach()
	c.conn.Close()
}

func encodeKey(k txnproto.Key) []byte { return binary.BigEndian.AppendUint64(nil, uint64(k)) }

var binaryFormat = []int16{1}

// prepare adds the preparation of a statement to the next batch, unless it has been prepared.
func (c *postgresConn) prepare(sql string) (name string) {
	name, known := c.prepared[sql]
	if !known {
		name = "s" + strconv.Itoa(len(c.prepared))
		c.prepared[sql] = name
		c.frontend.SendParse(&pgproto3.Parse{Name: name, Query: sql})
	}
	return name
}

// queue adds a statement to the next batch.
func (c *postgresConn) queue(sql string, params ...[]byte) {
	c.frontend.SendBind(&pgproto3.Bind{PreparedStatement: c.prepare(sql), Parameters: params, ParameterFormatCodes: binaryFormat, ResultFormatCodes: binaryFormat})
	c.frontend.SendExecute(&pgproto3.Execute{})
}

// send sends the batch without waiting for its results.
func (c *postgresConn) send() error {
	c.frontend.SendSync(&pgproto3.Sync{})
	c.unread++
	return c.frontend.Flush()
}

// receive waits for all batches that were sent, and returns their rows or their first error.
func (c *postgresConn) receive() (rows []txnproto.Row, failure error) {
	for c.unread > 0 {
		message, err := c.frontend.Receive()
		if err != nil {
			return nil, cmp.Or(failure, err)
		}
		switch m := message.(type) {
		case *pgproto3.DataRow:
			value, err := decodeValue(m.Values[1])
			key, version := binary.BigEndian.Uint64(m.Values[0]), binary.BigEndian.Uint64(m.Values[2])
			rows, failure = append(rows, txnproto.Row{Key: txnproto.Key(key), Value: value, Version: txnproto.Version(version), Exists: true}), cmp.Or(failure, err)
		case *pgproto3.ErrorResponse:
			failure = cmp.Or(failure, postgresError(m))
		case *pgproto3.ReadyForQuery:
			c.unread--
		}
	}
	return rows, failure
}

func (c *postgresConn) roundTrip() ([]txnproto.Row, error) {
	if err := c.send(); err != nil {
		return nil, err
	}
	return c.receive()
}

func postgresError(e *pgproto3.ErrorResponse) error {
	const (
		serializationFailure = "40001"
		deadlockDetected     = "40P01"
		lockNotAvailable     = "55P03"
		queryCanceled        = "57014"
	)
	switch timer := e.Routine == "ProcessInterrupts"; {
	case e.Code == serializationFailure:
		return abortError(txnproto.WriteConflict)
	case e.Code == deadlockDetected:
		return abortError(txnproto.Deadlock)
	case timer && (e.Code == lockNotAvailable || e.Code == queryCanceled): // a timeout between two acquisitions of one wait is reported as a cancellation
		return abortError(txnproto.LockTimeout)
	case e.Code == lockNotAvailable:
		return abortError(txnproto.CannotLock)
	default:
		return fmt.Errorf("postgres: %s (SQLSTATE %s)", e.Message, e.Code)
	}
}
