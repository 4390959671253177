// Package innodbserver decides which server the protocol innodb models, and names it in results.
//
// The default is MariaDB. SQL that is specific to MySQL selects MySQL, unless a parameter has chosen
// the server. SQL that is specific to the other server than the modelled one gets a caveat.
package innodbserver

import (
	"interleave/internal/base/registry"
	"interleave/txnproto"
)

// The protocol, its parameters and the values of serverParam.
const (
	protocol      = "innodb"
	serverParam   = "server"
	snapshotParam = "innodb_snapshot_isolation"

	mariadb = "mariadb"
	mysql8  = "mysql8"
	mysql9  = "mysql"
)

func isInnoDB(p *txnproto.Protocol) bool { return registry.Is(registry.Protocol, p.Name, protocol) }

// Evidence is what SQL reveals of the server that it was written for. The zero value has none.
type Evidence struct{ mysql, mariadb mark }

// mark is a feature that only one server has.
type mark struct {
	name     string
	server   string
	strength strength
}

// strength decides between marks of both servers.
type strength uint8

const (
	bySyntax strength = iota + 1 // which may have been written for yet another system
	byCollation
	byDumpTool
	byServerVersion
)

// add keeps the first of the strongest marks of each server.
func (e *Evidence) add(m mark) {
	kept := &e.mysql
	if m.server == mariadb {
		kept = &e.mariadb
	}
	if m.strength > kept.strength {
		*kept = m
	}
}

// Select returns the parameters with the server that the SQL was written for. It respects a given
// server, and innodb_snapshot_isolation, which only MariaDB has.
func (e *Evidence) Select(p *txnproto.Protocol, params txnproto.Params) txnproto.Params {
	if !isInnoDB(p) || params.Given(serverParam) || params.Given(snapshotParam) || e.mysql.strength <= e.mariadb.strength {
		return params
	}
	return params.With(serverParam, e.mysql.server)
}

// Describe names the server that the result of Select models and how to choose another. It returns
// "" for other protocols.
func (e *Evidence) Describe(p *txnproto.Protocol, params txnproto.Params) string {
	if !isInnoDB(p) {
		return ""
	}
	name := "MySQL 8.4"
	switch params.Choice(serverParam) {
	case mariadb:
		if name = "MariaDB 10.11"; params.Bool(snapshotParam) {
			name += " (snapshot isolation)"
		}
		return name + "; MySQL: --param server=" + mysql8
	case mysql9:
		name = "MySQL 9.6"
	}
	if !params.Given(serverParam) && e.mysql.name != "" {
		name += ", as the SQL has " + e.mysql.name
	}
	return name + "; MariaDB: --param server=" + mariadb
}

// Describe is Evidence.Describe for a workload without SQL.
func Describe(p *txnproto.Protocol, params txnproto.Params) string {
	return new(Evidence).Describe(p, params)
}

// Caveat reports SQL that is specific to the other server than the modelled one, or returns "".
func (e *Evidence) Caveat(p *txnproto.Protocol, params txnproto.Params) string {
	if !isInnoDB(p) {
		return ""
	}
	foreign, owner, modelled := e.mysql, "MySQL", "MariaDB"
	if params.Choice(serverParam) != mariadb {
		foreign, owner, modelled = e.mariadb, modelled, owner
	}
	if foreign.name == "" {
		return ""
	}
	return "the SQL has " + foreign.name + ", which is specific to " + owner + ", but the rules of " + modelled + " apply"
}
