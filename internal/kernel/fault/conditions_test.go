package fault

import (
	"math"
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
)

func TestLinkFaultIsDirected(t *testing.T) {
	c := NewConditions(event.New(), 1, 2)
	cut := &LinkFault{From: []bool{true}, To: []bool{true, true}, Loss: 1}
	c.AddLinkFault(cut)
	if !c.Transmit(0, 1).Lost || c.Transmit(1, 0).Lost || c.Transmit(0, 0).Lost || c.Transmit(0, 2).Lost {
		t.Error("want only messages from site 0 to site 1 lost")
	}
	c.RemoveLinkFault(cut)
	if fate := c.Transmit(0, 1); fate != (Fate{}) {
		t.Errorf("after healing: %+v", fate)
	}
}

func TestLinkFaultRates(t *testing.T) {
	c := NewConditions(event.New(), 1, 2)
	both := []bool{true, true}
	c.AddLinkFault(&LinkFault{From: both, To: both, Loss: 0.2, Duplicate: 0.5, Delay: time.Second})
	const n = 20_000
	var lost, duplicated, delay float64
	for range n {
		fate := c.Transmit(0, 1)
		if fate.Lost {
			lost++
		}
		if fate.Echo > 0 {
			duplicated++
		}
		delay += fate.Delay.Seconds()
	}
	for name, r := range map[string][2]float64{
		"loss": {lost / n, 0.2}, "duplicates": {duplicated / (n - lost), 0.5}, "mean delay": {delay / (n - lost), 0.5},
	} {
		if math.Abs(r[0]-r[1]) > 0.015 {
			t.Errorf("%s: %.3f, want %.1f", name, r[0], r[1])
		}
	}
}

func TestPauseDefersEventsInOrder(t *testing.T) {
	loop := event.New()
	c := NewConditions(loop, 1, 1)
	var order []uint64
	var h event.HandlerID
	h = loop.Handle("test", func(i uint64) {
		if !c.Defer(0, h, i) {
			order = append(order, i)
		}
	})
	c.OnTimeSkip(func(int) { order = append(order, 0) })
	c.Pause(0)
	c.Pause(0)
	loop.After(1, h, 1)
	loop.After(2, h, 2)
	loop.Run()
	c.Resume(0)
	if len(order) > 0 {
		t.Fatalf("ran %v during the second pause", order)
	}
	c.Resume(0)
	if want := []uint64{0, 1, 2}; !slices.Equal(order, want) {
		t.Errorf("order %v, want %v", order, want)
	}
}
