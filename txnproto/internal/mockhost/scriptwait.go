package mockhost

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// strengths are those of a read for update in a script.
var strengths = map[string]txnproto.Strength{
	"for-key-share": txnproto.ForKeyShare, "for-share": txnproto.ForShare,
	"for-no-key-update": txnproto.ForNoKeyUpdate, "for-update": txnproto.ForUpdate,
}

// levelNamed returns the isolation level of that name, written with hyphens.
func levelNamed(name string) (txnproto.Level, bool) {
	for l := range txnproto.NumLevels {
		if strings.ReplaceAll(l.String(), " ", "-") == name {
			return l, true
		}
	}
	return 0, false
}

// waitOptions takes what an operation shall do instead of waiting, and other options, off its
// arguments.
func waitOptions(op *txnproto.Op, args []string) ([]string, error) {
	for len(args) > 0 {
		last := args[len(args)-1]
		strength, ok := strengths[last]
		switch {
		case ok:
			op.Strength = strength
		case last == "try":
			op.Try = true
		case last == "nowait":
			op.Wait = txnproto.WaitNot
		case last == "skip-locked":
			op.Wait = txnproto.WaitSkip
		case strings.HasPrefix(last, "timeout="):
			var err error
			if op.Timeout, err = time.ParseDuration(strings.TrimPrefix(last, "timeout=")); err != nil {
				return nil, err
			}
		default:
			return args, nil
		}
		args = args[:len(args)-1]
	}
	return args, nil
}

// granted says how an operation that was not refused went.
func (s *script) granted(x *scripted, ids []txnproto.ShardID) string {
	for _, id := range ids {
		if b := x.a.branches[id]; b != nil && b.stage == running && b.op.Skip {
			return "skipped"
		}
	}
	return "granted"
}

func (s *script) rollbackTo(x *scripted, args []string) error {
	if len(args) != 1 {
		return fmt.Errorf("want the number of a savepoint")
	}
	n, err := strconv.Atoi(args[0])
	if err != nil || n < 1 || n > x.a.save {
		return fmt.Errorf("%s has no savepoint %s", x.name, args[0])
	}
	for _, id := range x.a.participants() {
		s.d.Shards[id].RollbackTo(x.a, n)
	}
	x.a.forgetReads(n)
	return nil
}

// declare takes the locks of a declared set one after the other.
func (s *script) declare(x *scripted, args []string) error {
	var ops []txnproto.Op
	for _, arg := range args {
		op := txnproto.Op{Kind: txnproto.Write}
		lo, hi, ranged := strings.Cut(arg, "-")
		k, err := strconv.ParseUint(lo, 10, 64)
		if err != nil {
			return err
		}
		op.Key = txnproto.Key(k)
		if ranged {
			if k, err = strconv.ParseUint(hi, 10, 64); err != nil {
				return err
			}
			op.Kind, op.End = txnproto.Scan, txnproto.Key(k)
		}
		ops = append(ops, op)
	}
	if s.d.claim(x.a, ops) {
		x.then = func() { fmt.Fprintf(&s.out, "  %v has place %v\n", x.a.ID, x.a.Place) }
		home := s.d.home(x.a, ops)
		s.each(x, []txnproto.ShardID{home.id}, "sequence", func(sh *Shard, heard func(txnproto.Answer)) {
			sh.Access(x.a, txnproto.Op{Kind: txnproto.Sequence}, heard, func(r txnproto.AbortReason) { heard(txnproto.Abort(r)) })
		})
		return nil
	}
	locks := client.LockSet(nil, ops, s.d.sharding())
	var next func()
	next = func() {
		if len(locks) == 0 {
			return
		}
		l := locks[0]
		locks = locks[1:]
		what := fmt.Sprintf("%v %d", l.Op.Kind, l.Op.Key)
		if l.Op.End != 0 {
			what += fmt.Sprintf("-%d", l.Op.End)
		}
		x.then = next
		s.each(x, []txnproto.ShardID{l.Shard}, what, func(sh *Shard, heard func(txnproto.Answer)) {
			sh.Access(x.a, l.Op, heard, func(r txnproto.AbortReason) { heard(txnproto.Abort(r)) })
		})
	}
	next()
	return nil
}

// shrink tells the shards that x is past its lock point.
func (s *script) shrink(x *scripted, args []string) error {
	var ahead []txnproto.Op
	for _, arg := range args {
		k, err := strconv.ParseUint(arg, 10, 64)
		if err != nil {
			return err
		}
		ahead = append(ahead, txnproto.Op{Kind: txnproto.Write, Key: txnproto.Key(k)})
	}
	for _, id := range x.a.participants() {
		s.d.Shards[id].Shrink(x.a, ahead)
	}
	return nil
}
