package freelist

import (
	"slices"
	"testing"
)

func TestIndex(t *testing.T) {
	var all []string
	var free []int32
	a, b := Index(&all, &free), Index(&all, &free)
	all[a], all[b] = "a", "b"
	free = append(free, a, b)
	for i, want := range []string{"b", "a", ""} {
		if got := all[Index(&all, &free)]; got != want {
			t.Errorf("record %d is %q, want %q", i, got, want)
		}
	}
	if len(all) != 3 || len(free) != 0 {
		t.Errorf("%d records, %d of them free; want 3 and 0", len(all), len(free))
	}
}

func TestRecord(t *testing.T) {
	var free []*string
	a := Record(&free)
	*a = "a"
	free = append(free, a)
	if got := Record(&free); got != a || *got != "a" {
		t.Error("a free record was not used again as it was left")
	}
	if got := Record(&free); got == a || *got != "" {
		t.Error("a record in use was handed out")
	}
}

func TestAtExtendsWithZeros(t *testing.T) {
	list := []int{1, 2, 3}[:1] // the spare capacity is not zero
	*At(&list, 2) += 10
	*At(&list, 5) = 20
	if want := []int{1, 0, 10, 0, 0, 20}; *At(&list, 0) != 1 || !slices.Equal(list, want) {
		t.Errorf("got %v, want %v", list, want)
	}
}
