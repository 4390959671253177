// Package innodbserver decides which server the protocol innodb models, and names it in results.
//
// The default is MariaDB. SQL that is specific to MySQL selects MySQL, unless the parameter server is given.
// If the SQL is specific to one server but the other is modelled, the result gets a caveat.
package innodbserver

import (
	"interleave/internal/base/message"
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

func isInnoDB(p *txnproto.Protocol) bool { return txnproto.OriginalOf(p.Name) == protocol }

// Evidence collects the signs of which server some SQL was written for. The zero value is empty.
type Evidence struct{ mysql, mariadb mark }

// mark is a feature that only one server has.
type mark struct {
	name     string
	server   string
	strength strength
}

// strength ranks marks. If the SQL has marks of both servers, the stronger mark decides.
type strength uint8

const (
	bySyntax strength = iota + 1 // the weakest, because the SQL may have been written for a third system
	byCollation
	byDumpTool
	byServerVersion
)

// add records m if it is stronger than the mark already recorded for its server.
func (e *Evidence) add(m mark) {
	kept := &e.mysql
	if m.server == mariadb {
		kept = &e.mariadb
	}
	if m.strength > kept.strength {
		*kept = m
	}
}

// Select returns params with the server set to the one that the SQL was written for. It changes nothing if the
// user has set the server.
func (e *Evidence) Select(p *txnproto.Protocol, params txnproto.Params) txnproto.Params {
	if !isInnoDB(p) || params.Given(serverParam) || e.mysql.strength <= e.mariadb.strength {
		return params
	}
	return params.With(serverParam, e.mysql.server)
}

// Describe names the modelled server and says how to choose another. params is the result of Select. Describe
// returns nil for protocols other than innodb.
func (e *Evidence) Describe(p *txnproto.Protocol, params txnproto.Params) message.Message {
	if !isInnoDB(p) {
		return nil
	}
	name := "MySQL 8.4"
	switch params.Choice(serverParam) {
	case mariadb:
		if name = "MariaDB 10.11"; params.Bool(snapshotParam) {
			name += " (snapshot isolation)"
		}
		return message.Sprintf("%s; MySQL: %v", name, message.SettingValue("param", serverParam+"="+mysql8))
	case mysql9:
		name = "MySQL 9.6"
	}
	if !params.Given(serverParam) && e.mysql.name != "" {
		name += ", as the SQL has " + e.mysql.name
		if params.Bool(snapshotParam) {
			name += ", and so without " + snapshotParam
		}
	}
	return message.Sprintf("%s; MariaDB: %v", name, message.SettingValue("param", serverParam+"="+mariadb))
}

// Describe is Evidence.Describe for a workload without SQL.
func Describe(p *txnproto.Protocol, params txnproto.Params) message.Message {
	return new(Evidence).Describe(p, params)
}

// Caveat returns a warning if the SQL has a feature specific to the server that is not being modelled. Otherwise
// it returns "".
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
