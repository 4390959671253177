package controltest

import (
	"testing"

	"github.com/cockroachdb/datadriven"

	"interleave/txnproto/internal/mockhost"
)

// Script runs a datadriven file. Its directives are
//
//	new protocol=NAME present=(K,…) [shards=N] [keys=N] [params=(NAME=VALUE,…)]
//	run
//	state
//
// run has commands as input, one a line, and answers with what each and what
// followed from it came to:
//
//	t1 begin [hits=N] [age=tN] [read-only] [level=LEVEL] [priority=N]
//	                             t1 takes the next timestamp; other commands begin
//	                             a transaction themselves; age is that of an earlier
//	                             one; read-only says that the program has declared it;
//	                             level is what it asks for, such as repeatable-read
//	t1 read K, t1 read-for-update K, t1 update K, t1 rmw K, t1 insert K, t1 delete K
//	t1 scan K END                keys K to END-1
//	t1 OPERATION … nowait        abort, or
//	t1 OPERATION … skip-locked   leave the row out, or
//	t1 OPERATION … timeout=D     abort after D, instead of waiting
//	t1 OPERATION … try           go on when it is refused
//	t1 read-for-update K for-share        or another of SQL's strengths
//	t1 declare KEY KEY LO-HI …   locks beforehand, as a session does: keys to write, keys
//	                             LO to HI-1 to scan
//	t1 shrink KEY …              t1 is past its lock point, and will touch these keys only
//	t1 savepoint                 the next savepoint, from 1
//	t1 rollback-to N             undo what was done since savepoint N
//	t1 prepare [N], t1 finish    validation, on shard N or all; install and release
//	t1 install                   the first half of finish
//	t1 commit                    both, when the first succeeds
//	t1 abort
//	wait DURATION                let virtual time pass
//	lead N                       shard N (from 1) gets a new leader
//
// Transactions are named in the order in which they begin: t1 has timestamp 1, and 1 is
// what it writes. Where versions are numbered by commit, commits draw from the same counter.
// state shows what the controllers hold and the counters of deadlocks and of commits that
// turned out to be unrecoverable.
func Script(t *testing.T, path string) {
	var script mockhost.Interpreter
	datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
		var args []mockhost.Argument
		for _, arg := range d.CmdArgs {
			args = append(args, mockhost.Argument(arg))
		}
		output, err := script.Execute(d.Cmd, args, d.Input)
		if err != nil {
			d.Fatalf(t, "%v", err)
		}
		return output
	})
}

// Play runs commands of a script on a new driver and returns how its transactions stand
// after each. A command that its transaction cannot take, as it waits, say, is passed over.
func Play(c Config, commands []string) (stands []string, d *Driver) {
	return mockhost.Play(c, commands)
}
