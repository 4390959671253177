package stepwise

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/reports/render/schedulesvg"
	"interleave/txnproto/schedule"
)

// Declared timestamps have the effect of beginning the transactions in their order.
func TestDeclaredEqualsBeginOrder(t *testing.T) {
	r := rand.New(rand.NewPCG(25, 26))
	aborts := 0
	for range 25 {
		declared := formSchedule(t, r)
		begun, txns := *declared, declared.Txns()
		begun.Ops = nil
		for age, i := range r.Perm(len(txns)) {
			declared.Timestamps = append(declared.Timestamps, schedule.Timestamp{Txn: txns[i], Value: uint64(100*age + 1)})
			begun.Ops = append(begun.Ops, schedule.Op{Kind: schedule.Begin, Txn: txns[i]})
		}
		begun.Ops = slices.Concat(begun.Ops, declared.Ops)
		for _, p := range []string{"to", "to-thomas", "to-strict", "mvto", "2pl-waitdie", "2pl-woundwait", "2pl"} {
			opt := Options{Retry: r.IntN(2) == 0}
			got, err := Run(p, nil, declared, opt)
			if err != nil {
				t.Fatal(err)
			}
			want, err := Run(p, nil, &begun, opt)
			if err != nil {
				t.Fatal(err)
			}
			if got.Brief() != want.Brief() || !got.Kept {
				t.Fatalf("%v\n%s\n%s", declared, got.Report(), want.Report())
			}
			for _, s := range got.Steps {
				if slices.Contains([]string{"ts-order", "wait-die", "wounded", "deadlock"}, s.Reason) {
					aborts++
					if own := fmt.Sprintf("TS(%v)=", s.Txn); !strings.HasPrefix(s.Comparison, own) {
						t.Fatalf("%v: no comparison in %s\n%s", declared, s.Op, got.Report())
					}
				}
			}
		}
	}
	if aborts < 30 {
		t.Errorf("only %d aborts", aborts)
	}
}

func TestTimelineShowsTimestamps(t *testing.T) {
	s, err := schedule.Parse("TS(T1)=3 TS(T2)=8 r2(m) w1(m)")
	if err != nil {
		t.Fatal(err)
	}
	r, err := Run("to", nil, s, Options{Retry: true})
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"T1 (TS 3)", "T2 (TS 8)", "TS(T1)=3 &lt; RTS(m)=8", "attempt 2, TS 9"} {
		if !strings.Contains(r.TimelineSVG(), want) {
			t.Errorf("the timeline lacks %q", want)
		}
	}
	if r.Transactions[0].Timestamp != 9 || r.Transactions[1].Timestamp != 8 || !strings.Contains(schedulesvg.Timeline(s), "T2 (TS 8)") {
		t.Errorf("%+v", r.Transactions)
	}
}
