// Package lockstate groups and formats the locks that a txnproto.Inspector reports.
package lockstate

import (
	"strings"

	"interleave/txnproto"
)

// Same reports whether a and b are entries of one lock.
func Same(a, b txnproto.LockState) bool {
	return a.Scope == b.Scope && a.Key == b.Key && a.End == b.End
}

// Format lists locks on rows, gaps and tables for a txnproto.Describer, one line per lock:
//
//	x: T1 X | waiting: T2 S, T3 S
func Format(n *txnproto.Names, locks []txnproto.LockState) string {
	var b strings.Builder
	for i, l := range locks {
		first, sep := i == 0 || !Same(l, locks[i-1]), ", "
		if first {
			name := string(l.Scope)
			if l.Scope == txnproto.ScopeRow {
				name = n.Key(l.Key)
			}
			b.WriteString(name + ":")
			sep = " "
		}
		if l.Waiting && (first || !locks[i-1].Waiting) {
			sep = " | waiting: "
		}
		mode := l.Mode
		if l.Gap != "" {
			mode = strings.TrimPrefix(mode+"+gap:"+l.Gap, "+")
		}
		b.WriteString(sep + n.Txn(l.Txn) + " " + mode)
		if i == len(locks)-1 || !Same(l, locks[i+1]) {
			b.WriteByte('\n')
		}
	}
	return b.String()
}
