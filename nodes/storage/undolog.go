package storage

import (
	"slices"

	"interleave/txnproto"
)

// UndoLog keeps the before-images of a store's rows, so that an earlier state can be encoded later.
type UndoLog struct {
	store  *Store
	images []beforeImage // oldest first
}

type beforeImage struct {
	key txnproto.Key
	cell
}

// Reset starts the log at the current state of s.
func (u *UndoLog) Reset(s *Store) { u.store, u.images = s, u.images[:0] }

// Save records the rows that puts are about to overwrite.
func (u *UndoLog) Save(puts []txnproto.Put) {
	for i := range puts {
		k := puts[i].Key
		u.images = append(u.images, beforeImage{k, *u.store.find(k)})
	}
}

// AppendRows appends what Codec.AppendRows would have appended at the time of Reset.
func (u *UndoLog) AppendRows(b []byte) []byte {
	before := make(map[txnproto.Key]*cell, len(u.images))
	for i := range slices.Backward(u.images) {
		before[u.images[i].key] = &u.images[i].cell
	}
	rows := u.store.sortedRows()
	for i := range rows {
		if c, ok := before[rows[i].key]; ok {
			rows[i].cell = c
		}
	}
	return Codec{u.store}.appendRows(b, slices.DeleteFunc(rows, func(r writtenRow) bool { return r.empty() }))
}
