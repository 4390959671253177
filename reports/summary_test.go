package reports

import (
	"io"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// skewSweep has three protocols at each theta, each with a different main overhead.
func skewSweep(thetas ...string) (all []*Result) {
	for i, theta := range thetas {
		for j, protocol := range []string{"to", "2pl", "si"} {
			r := play(testSpec(protocol, "zipfian", theta), 12, txnproto.Deadlock)
			r.Throughput, r.Unsteady = 3000/float64(1+i*(j+1)), ""
			r.Confidence.Throughput = Interval{Mean: r.Throughput, Half: 20}
			r.Breakdown = Breakdown{wire.PartNetwork: 20 * ms}
			r.Breakdown[[]wire.Part{wire.PartBackoff, wire.PartLostAttempts, wire.PartLockWait}[j]] = 80 * ms
			if protocol == "si" {
				r.Isolation.Promised = "snapshot"
			}
			all = append(all, r)
		}
	}
	return all
}

func TestSummaryGolden(t *testing.T) {
	for file, results := range map[string][]*Result{"summary.txt": skewSweep("0", "0.8"), "sweep.txt": skewSweep("0", "0.6", "0.9", "1.2")} {
		var b strings.Builder
		if err := WriteAnswer(&b, results, Width); err != nil {
			t.Fatal(err)
		}
		golden(t, file, b.String())
	}
}

func TestColourDoesNotChangeLayout(t *testing.T) {
	style := layout.StylerFor(&layout.Styled{})
	for want, write := range map[string]func(io.Writer) error{
		style.Wait("lock wait 80%"): func(w io.Writer) error { return WriteAnswer(w, skewSweep("0", "1"), Width) },
		style.Good("best 1,500"):    func(w io.Writer) error { return WriteAnswer(w, skewSweep("0", "0.6", "0.9", "1.2"), Width) },
		style.Bad("FAILED"):         func(w io.Writer) error { return WriteTable(w, testResults(), Width) },
		style.Bad("regression"):     func(w io.Writer) error { return oddChanges(t).WriteText(w, Width) },
	} {
		var plain strings.Builder
		var styled layout.Styled
		if write(&plain) != nil || write(&styled) != nil {
			t.Fatal("write failed")
		}
		if !strings.Contains(styled.String(), want) || layout.Plain(styled.String()) != plain.String() {
			t.Errorf("want %q, and the same layout:\n%s\n%s", want, &styled, &plain)
		}
	}
}
