package sql

import "interleave/txnproto"

// Params returns the protocol's parameters with those that the SQL so far selects: SQLite's journal
// mode, and the server that InnoDB belongs to. server is as for SetProtocol.
func (d *frontDatabase) Params(p *txnproto.Protocol, params txnproto.Params, server frontDialect) txnproto.Params {
	if d.journal.mode != "" && rulesOf(server).JournalModes {
		return params.With("journal_mode", d.journal.mode)
	}
	return d.writtenFor.Select(p, params)
}

// ReadDumpHeader tells Params of the comments at the start of a file that is not passed to Exec whole.
func (d *frontDatabase) ReadDumpHeader(text string) { d.writtenFor.AddHeader(text) }

// Server names the server that the protocol of SetProtocol models, if it has several, and how to
// select another. It returns "" otherwise.
func (d *frontDatabase) Server() string {
	if d.protocol == nil {
		return ""
	}
	return d.writtenFor.Describe(d.protocol, d.params)
}
