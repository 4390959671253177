package lockmgr

import (
	"strings"

	"interleave/txnproto"
	"interleave/txnproto/locking/lockmode"
)

// Mode is a lock mode.
type Mode = lockmode.Mode

// The modes.
const (
	None     = lockmode.None
	IS       = lockmode.IS
	IX       = lockmode.IX
	S        = lockmode.S
	SIX      = lockmode.SIX
	U        = lockmode.U
	X        = lockmode.X
	NumModes = lockmode.NumModes
)

// WriterShared is Spanner's row lock for a blind write: it conflicts with reads, but not with other
// blind writes. IX has those conflicts, and no other use on a row. With S it converts to SIX, which
// excludes every other row lock.
const WriterShared = IX

// conflicts has, for each mode, the modes that conflict with it.
var conflicts = func() (sets [NumModes]modeSet) {
	for a := range NumModes {
		for b := range NumModes {
			if !lockmode.Compatible(a, b) {
				sets[a] |= setOf(b)
			}
		}
	}
	return sets
}()

// Lock is a pair of modes on one key: one for the row, and one for the gap between the preceding
// key and this one. The zero value is no lock.
type Lock struct {
	Row, Gap Mode
}

// Conflict reports whether a and b are incompatible on the row or on the gap.
func Conflict(a, b Lock) bool { return conflicts[a.Row].has(b.Row) || conflicts[a.Gap].has(b.Gap) }

// JoinLocks applies [lockmode.Join] to the row and to the gap.
func JoinLocks(a, b Lock) Lock { return Lock{lockmode.Join(a.Row, b.Row), lockmode.Join(a.Gap, b.Gap)} }

// Covers reports whether held is at least as strong as want.
func Covers(held, want Lock) bool { return JoinLocks(held, want) == held }

// String formats the lock as "X", "S+gap:S" or "gap:IX".
func (l Lock) String() string {
	var parts []string
	if l.Row != None {
		parts = append(parts, l.Row.String())
	}
	if l.Gap != None {
		parts = append(parts, "gap:"+l.Gap.String())
	}
	if len(parts) == 0 {
		return None.String()
	}
	return strings.Join(parts, "+")
}

// NamedLocks encodes SQL's table and advisory lock modes as pairs of modes with the same conflicts.
// Their keys have no gaps, so the gap mode is free to express what the row modes cannot: ACCESS
// SHARE conflicts only with ACCESS EXCLUSIVE, and SHARE UPDATE EXCLUSIVE conflicts with itself.
var NamedLocks = [...]Lock{
	txnproto.AccessShare:          {None, IS},
	txnproto.RowShare:             {IS, IS},
	txnproto.RowExclusive:         {IX, IS},
	txnproto.ShareUpdateExclusive: {IX, U},
	txnproto.Share:                {S, IS},
	txnproto.ShareRowExclusive:    {SIX, IS},
	txnproto.Exclusive:            {X, IS},
	txnproto.AccessExclusive:      {X, X},
	txnproto.AdvisoryShared:       {S, IS},
	txnproto.AdvisoryExclusive:    {X, IS},
}

// modeSet is a bit set of modes.
type modeSet uint8

func setOf(modes ...Mode) modeSet {
	var s modeSet
	for _, m := range modes {
		s |= 1 << m
	}
	return s
}

func (s modeSet) has(m Mode) bool { return s>>m&1 != 0 }

// Group is a multiset of locks, such as the granted group of a key. It tests a request against all
// of them in constant time.
type Group struct {
	rowModes, gapModes modeSet // the modes with a positive count
	rows, gaps         [NumModes]int32
}

// Add adds l to the group.
func (g *Group) Add(l Lock) {
	if l.Row != None {
		g.rows[l.Row]++
		g.rowModes |= 1 << l.Row
	}
	if l.Gap != None {
		g.gaps[l.Gap]++
		g.gapModes |= 1 << l.Gap
	}
}

func (g *Group) remove(l Lock) {
	if l.Row != None {
		if g.rows[l.Row]--; g.rows[l.Row] == 0 {
			g.rowModes &^= 1 << l.Row
		}
	}
	if l.Gap != None {
		if g.gaps[l.Gap]--; g.gaps[l.Gap] == 0 {
			g.gapModes &^= 1 << l.Gap
		}
	}
}

// Allows reports whether l is compatible with every lock in the group.
func (g *Group) Allows(l Lock) bool {
	return conflicts[l.Row]&g.rowModes == 0 && conflicts[l.Gap]&g.gapModes == 0
}

// blocksAll reports whether each lock in other conflicts with one in g. It considers only row modes, and
// so reports false if other has a gap lock.
func (g *Group) blocksAll(other *Group) bool {
	for m := range NumModes {
		if other.rowModes.has(m) && conflicts[m]&g.rowModes == 0 {
			return false
		}
	}
	return other.gapModes == 0
}

// AllowsExcept is like Allows, but ignores own, the requester's own lock in the group.
func (g *Group) AllowsExcept(own, l Lock) bool {
	rows, gaps := g.rowModes, g.gapModes
	if own.Row != None && g.rows[own.Row] == 1 {
		rows &^= 1 << own.Row
	}
	if own.Gap != None && g.gaps[own.Gap] == 1 {
		gaps &^= 1 << own.Gap
	}
	return conflicts[l.Row]&rows == 0 && conflicts[l.Gap]&gaps == 0
}
