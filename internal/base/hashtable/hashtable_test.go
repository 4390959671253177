package hashtable

import "testing"

func TestTableAgreesWithMap(t *testing.T) {
	for name, keyOf := range map[string]func(i uint64) uint64{
		"consecutive": func(i uint64) uint64 { return i },
		"strided":     func(i uint64) uint64 { return 3 * i },
		"equal tags":  func(i uint64) uint64 { return i << 40 },
		"highest":     func(i uint64) uint64 { return ^i },
	} {
		var table Table[uint64, uint64]
		numbers := map[uint64]int{}
		for i := range uint64(9000) {
			k := keyOf(i * i % 9001) // each key twice
			table.PrefetchSlot(k)
			table.PrefetchEntry(k)
			want, present := numbers[k]
			if n, ok := table.Find(k); ok != present || ok && (n != want || *table.At(n) != Entry[uint64, uint64]{k, ^k}) {
				t.Fatalf("%s: Find(%d) = %d, %v; want %d, %v", name, k, n, ok, want, present)
			}
			if !present {
				numbers[k] = len(numbers)
				table.At(table.Add(k)).Value = ^k
			}
		}
		if table.Len() != len(numbers) || len(table.slots) > 3*len(numbers) {
			t.Errorf("%s: %d entries and %d slots for %d keys", name, table.Len(), len(table.slots), len(numbers))
		}
	}
}
