package innodbserver

import (
	"strings"
	"testing"

	"interleave/txnproto"
	_ "interleave/txnproto/protocols"
)

func evidenceOf(text string) *Evidence {
	e := &Evidence{}
	e.AddHeader(text)
	for statement := range strings.SplitSeq(text, ";") {
		e.AddStatement(statement)
	}
	return e
}

func paramsOf(t *testing.T, given map[string]string) (*txnproto.Protocol, txnproto.Params) {
	t.Helper()
	p := txnproto.MustProtocol(protocol)
	params, err := txnproto.NewParams(p.Name, p.Params, given)
	if err != nil {
		t.Fatal(err)
	}
	return p, params
}

// The statements are grouped by which of MySQL 8.4.2 and MariaDB 10.11.19 accept them.
func TestStatements(t *testing.T) {
	for owner, statements := range map[string][]string{
		"mysql": {
			"select * from t FOR  /* ! */ SHARE",
			"select * from t for update of t",
			"insert into t values (1, 1) as n on duplicate key update v = n.v",
			"insert into t (id, v) values (1, 1) as n (a, b) on duplicate key update v = b",
			"insert into t set id = 1, v = 1 as n on duplicate key update v = n.v",
			"insert into t values row(2, 1)",
			"with c as (select 1 a) update t set v = 2 where id in (select a from c)",
			"delete from t x where x.id = 1",
			"set session transaction_isolation = 'READ-COMMITTED'",
			"create table u (a varchar(9) collate utf8mb4_0900_bin)",
			"create table u (a int) collate = 'utf8mb4_ja_0900_as_cs'",
			"create table u (a int) encryption = 'N'",
			"create table u (a int, key ((a + 1)))",
			"create table u (a int, check (a > 0) enforced)",
		},
		"mariadb": {
			"select * from t lock in share mode nowait",
			"delete from t returning id",
			"insert into t values (1, 1) on duplicate key update v = value(v)",
			"set tx_isolation = 'READ-COMMITTED'",
			"select cast(v as integer) from t",
			"create table u (a uuid primary key)",
			"create table u (a varchar(9) collate utf8mb4_uca1400_ai_ci)",
			"create index if not exists i on t (v)",
		},
		"": {
			"select 'for share', `utf8mb4_0900_ai_ci` from t lock in share mode -- for share",
			"select * from t for update skip locked",
			"with c as (select 1) select * from t where id in (1) for update",
			"insert into t select * from (select 1 a, 2 b) as x on duplicate key update v = values(v)",
			"create table u (uuid char(36) default (uuid()), encryption int check (encryption = 1), key uuid (uuid))",
			"create table u (a varchar(9) collate utf8mb4_unicode_ci)",
			"delete from db.t where id = 1",
			"",
		},
	} {
		for _, text := range statements {
			e := evidenceOf(text)
			if (e.mysql.name != "") != (owner == "mysql") || (e.mariadb.name != "") != (owner == "mariadb") {
				t.Errorf("%s: %+v, want the marks of %q", text, *e, owner)
			}
		}
	}
}

func TestSelect(t *testing.T) {
	const (
		forShare  = "select 1 for share;"
		returning = "delete from t returning id;"
		table     = "create table t (a int) collate utf8mb4_0900_ai_ci;"
	)
	for _, c := range []struct{ text, param, value, server, caveat string }{
		{"select 1", "", "", mariadb, ""},
		{forShare, "", "", mysql8, ""},
		{forShare, serverParam, mariadb, mariadb, "FOR SHARE, which is specific to MySQL"},
		{forShare, serverParam, mysql9, mysql9, ""},
		{forShare, snapshotParam, "true", mysql8, ""},
		{returning, serverParam, mysql8, mysql8, "RETURNING, which is specific to MariaDB"},
		{forShare + returning, "", "", mariadb, "FOR SHARE"},
		{table + returning, "", "", mysql8, "RETURNING"},
		{"-- MySQL dump 10.13  Distrib 8.0.36, for Linux (x86_64)\n", "", "", mysql8, ""},
		{"-- Server version\t9.6.0\r\n" + table, "", "", mysql9, ""},
		{"-- phpMyAdmin SQL Dump\n-- Server version: 5.7.44-log\n", "", "", mysql8, ""},
		{"-- MySQL dump 10.13  Distrib 8.0.36\n-- Server version\t5.5.5-10.11.19-MariaDB\n", "", "", mariadb, ""},
		{"-- MariaDB dump 10.19  Distrib 10.11.19-MariaDB\n-- Server version\t8.4.2\n", "", "", mysql8, ""},
		{"-- Server version\t10.11.19-MariaDB\n" + table, "", "", mariadb, "collation utf8mb4_0900_ai_ci"},
		{"-- Server version 15.4\n", "", "", mariadb, ""},
	} {
		given := map[string]string{}
		if c.param != "" {
			given[c.param] = c.value
		}
		p, params := paramsOf(t, given)
		e := evidenceOf(c.text)
		params = e.Select(p, params)
		caveat := e.Caveat(p, params)
		if server := params.Choice(serverParam); server != c.server || !strings.Contains(caveat, c.caveat) || c.caveat == "" && caveat != "" {
			t.Errorf("%q with %v: %s and caveat %q, want %s and %q", c.text, given, server, caveat, c.server, c.caveat)
		}
	}
}

func FuzzEvidence(f *testing.F) {
	f.Add("-- Server version\t8.4.2\ninsert into t values (1) as n on duplicate key update v = n.v")
	f.Add("= collate = ')) \x1b_0900_")
	f.Fuzz(func(t *testing.T, text string) {
		p, params := paramsOf(t, nil)
		e := evidenceOf(text)
		params = e.Select(p, params)
		if line := e.Describe(p, params).String() + e.Caveat(p, params); strings.ContainsFunc(line, func(r rune) bool { return r < ' ' }) {
			t.Errorf("unprintable description %q", line)
		}
	})
}
