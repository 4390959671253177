package event

import (
	"slices"
	"testing"
)

func TestInterceptKeepsTheOrder(t *testing.T) {
	l := New()
	var ran []uint64
	h := l.Handle("record", func(arg uint64) { ran = append(ran, arg) })
	l.At(5, h, 1)
	l.Intercept(func(h HandlerID, arg uint64) (HandlerID, uint64) { return h, 10 * arg })
	l.At(5, h, 2)
	l.At(3, h, 3)
	l.Cancel(l.Schedule(4, h, 4))
	l.Run()
	l.After(0, h, 5)
	l.Run()
	if want := []uint64{30, 1, 20, 50}; !slices.Equal(ran, want) {
		t.Errorf("ran %v, want %v", ran, want)
	}
}
