package station

import "interleave/internal/base/freelist"

// inFlight holds values that pending events refer to by an id. An id includes an epoch, so that an event from before a
// crash cannot find a later value.
type inFlight[T any] struct {
	values []T
	free   []uint32
	epoch  uint64
}

func (f *inFlight[T]) add(v T) (id uint64) {
	i := freelist.Index(&f.values, &f.free)
	f.values[i] = v
	return f.epoch<<32 | uint64(i)
}

// at returns nil if the value has been dropped.
func (f *inFlight[T]) at(id uint64) *T {
	if id>>32 != f.epoch {
		return nil
	}
	return &f.values[uint32(id)]
}

func (f *inFlight[T]) remove(id uint64) T {
	f.free = append(f.free, uint32(id))
	return f.values[uint32(id)]
}

func (f *inFlight[T]) len() int { return len(f.values) - len(f.free) }

func (f *inFlight[T]) drop() { *f = inFlight[T]{epoch: f.epoch + 1} }
