package hardware

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/station"
	"interleave/txnproto"
)

// Data disks
//
// Rows are in memory, unless pages have a time to be read or written in. Then an operation
// that reads rows waits for a data disk, if the buffer does not have their page, and after
// that for a processor:
//
//	operation ─► data disk ─► processor ─► controller ─► reply       served when it arrives
//	operation ─► controller ─► data disk ─► processor ─► reply       served when it is granted
//
// The second way is that of Agrawal, Carey and Livny (1987): who waits for a lock has not cost
// anything yet.
//
// The pages of rows that were written go to disk before the transaction is committed, or
// afterwards, when nobody waits for them. In the first case this is when the controller has
// agreed to the commit, one page after another, and before the shard votes. A transaction that
// runs at its shards without a vote writes them before it releases its locks.

// PageConfig is the data disks of a machine.
type PageConfig struct {
	IO       rng.Dist // time to read or write a page; zero: all rows are in memory
	Disks    int      // each with a queue of its own; 0: nobody ever waits for one
	Hits     float64  // share of reads that find their page in memory
	AtCommit bool     // pages are written before a transaction is committed, not after
}

// pageBytes is how much a scan reads at a time.
const pageBytes = 8192

// newDataDisks returns none if all rows are in memory.
func newDataDisks(loop *event.Loop, cfg *PageConfig) []*station.CPU {
	if cfg.IO.IsZero() {
		return nil
	}
	if cfg.Disks == 0 {
		return []*station.CPU{station.NewCPU(loop, 0)}
	}
	disks := make([]*station.CPU, cfg.Disks)
	for i := range disks {
		disks[i] = station.NewCPU(loop, 1)
	}
	return disks
}

// PageDraw returns the i-th random draw for the page I/O of a branch with the given seed.
func (s *Server) PageDraw(seed, i uint64) uint64 { return rng.Hash(s.pageKey^seed, i) }

// pageIO reads or writes pages on the disk that holds key, adds the disk's time to the device's total and
// to account, and returns when it is done.
func (s *Server) pageIO(key txnproto.Key, pages int, draw uint64, total, account *time.Duration) event.Time {
	start, done := s.Data[rng.Hash(s.pageKey, uint64(key))%uint64(len(s.Data))].Submit(s.pages.IO.At(draw) * time.Duration(pages))
	*total += done.Sub(start)
	*account += done.Sub(start)
	return done
}

// WritePage returns when the page of key has been written.
func (s *Server) WritePage(key txnproto.Key, draw uint64, account *time.Duration) event.Time {
	return s.pageIO(key, 1, draw, &s.Work.PageWrites, account)
}

// ReadPages returns when the page of key and scanBytes more are in memory, or 0 on a buffer hit.
func (s *Server) ReadPages(key txnproto.Key, scanBytes int, draw uint64, account *time.Duration) event.Time {
	if float64(rng.Hash(draw, 1)>>11)/(1<<53) < s.pages.Hits {
		return 0
	}
	return s.pageIO(key, 1+scanBytes/pageBytes, draw, &s.Work.PageReads, account)
}

// WriteBehind writes the pages of committed rows in the background.
func (s *Server) WriteBehind(puts []txnproto.Put, seed uint64, account *time.Duration) {
	for i := range puts {
		s.WritePage(puts[i].Key, s.PageDraw(seed, uint64(i)), account)
	}
}
