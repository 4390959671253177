package optimistic

import (
	"iter"

	"interleave/internal/base/freelist"
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// keyIndex is an inverted index of read or write sets: it maps a key to the transactions whose
// sets contain it. Owner identifies a transaction, by its Txn.Slot or its transaction number.
type keyIndex[Owner int | txnNumber] struct {
	heads   keymap.Map          // key → its newest entry
	entries []indexEntry[Owner] // by entryID
	free    []entryID
}

// entryID identifies an entry of a keyIndex; 0 is none. The entries of one read or write set form a
// linked list, so the ID of the newest entry serves as a handle for the whole set.
type entryID int32

type indexEntry[Owner any] struct {
	key          txnproto.Key
	owner        Owner
	older, newer entryID // the neighbours in the key's list
	sibling      entryID // the owner's previous entry
}

func newKeyIndex[Owner int | txnNumber]() keyIndex[Owner] {
	return keyIndex[Owner]{entries: make([]indexEntry[Owner], 1)}
}

func (x *keyIndex[Owner]) contains(k txnproto.Key) bool { return x.heads.Get(k) != 0 }

// owners yields the transactions whose sets contain k, most recently added first.
func (x *keyIndex[Owner]) owners(k txnproto.Key) iter.Seq[Owner] {
	return func(yield func(Owner) bool) {
		for id := entryID(x.heads.Get(k)); id != 0 && yield(x.entries[id].owner); {
			id = x.entries[id].older
		}
	}
}

// keys yields the keys of a set, most recently added first.
func (x *keyIndex[Owner]) keys(set entryID) iter.Seq[txnproto.Key] {
	return func(yield func(txnproto.Key) bool) {
		for id := set; id != 0 && yield(x.entries[id].key); {
			id = x.entries[id].sibling
		}
	}
}

// add adds k to a read or write set of owner. set is the ID of the set's newest entry, or 0 if the set
// is empty. The result replaces it.
func (x *keyIndex[Owner]) add(k txnproto.Key, owner Owner, set entryID) entryID {
	id := freelist.Index(&x.entries, &x.free)
	head := x.heads.Ref(k)
	older := entryID(*head)
	x.entries[id] = indexEntry[Owner]{key: k, owner: owner, older: older, sibling: set}
	if older != 0 {
		x.entries[older].newer = id
	}
	*head = int32(id)
	return id
}

// removeAll removes every entry of a set.
func (x *keyIndex[Owner]) removeAll(set entryID) {
	for id := set; id != 0; {
		e := x.entries[id]
		switch {
		case e.newer != 0:
			x.entries[e.newer].older = e.older
		case e.older != 0:
			*x.heads.Ref(e.key) = int32(e.older)
		default:
			x.heads.Delete(e.key)
		}
		if e.older != 0 {
			x.entries[e.older].newer = e.newer
		}
		x.free = append(x.free, id)
		id = e.sibling
	}
}
