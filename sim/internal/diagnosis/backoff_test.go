package diagnosis

import (
	"strings"
	"testing"
	"time"

	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

func TestShortBackoff(t *testing.T) {
	const want = "(--backoff-max 100ms) is below a network round trip (286ms): try --backoff-max 3s"
	aborts := func(reason txnproto.AbortReason) func(*run, float64) {
		return func(r *run, ratio float64) {
			r.Settings.RoundTrip = 286 * ms
			r.result.Aborts = map[string]uint64{reason.String(): 51, "other": 50}
			r.result.AbortRatio, r.result.WastedWork = ratio, 0.2
			r.result.Classes[0].OpsMean = 3
		}
	}
	threshold(t, want, 0.96, 0.97, aborts(txnproto.NoWait))
	thrashing := threshold(t, want, 0.79, 0.8, aborts(txnproto.TSOrder))
	expect(t, "", thrashing, func(r *run) { r.result.Aborts["other"]++ })
	expect(t, "", thrashing, func(r *run) { r.result.WastedWork = 0.19 })
	expect(t, "", thrashing, func(r *run) { r.result.Classes[0].OpsMean = 2.9 })
	expect(t, "", thrashing, func(r *run) { r.result.Verdict = result.VerdictLivelocked })
	threshold(t, "try --backoff-max 3s", 286*ms, 285*ms, func(r *run, d time.Duration) { thrashing(r); r.Settings.BackoffMax = d })
	expect(t, "(--backoff 1ms) is below a network round trip (286ms): try --retry exponential --backoff-max 3s",
		thrashing, func(r *run) { r.Settings.Retry = client.RetryFixed })
	expect(t, "try --backoff 300ms --backoff-max 3s", thrashing, func(r *run) { r.Settings.Backoff = 0 })
}

func TestCappedBackoff(t *testing.T) {
	capped := threshold(t, "exceeds --backoff-max 9ms", 10*ms, 9*ms, func(r *run, d time.Duration) {
		r.Settings.Retry, r.Settings.BackoffMax = client.RetryAdaptive, d
		r.result.AbortedAttempts = 1
	})
	expect(t, "", capped, func(r *run) { r.Settings.Retry = client.RetryExponential })
	expect(t, "", capped, func(r *run) { r.result.AbortedAttempts = 0 })
}

func TestLateRetries(t *testing.T) {
	// The backoffs add up to 200 ms, a fifth of the window. With 50 aborts, each is 0.4 of the mean latency.
	late := threshold(t, "use --retry immediate without --backoff", 51, 50, func(r *run, aborts uint64) {
		r.Protocol.AwaitsRetries, r.Settings.Changed = true, []string{"backoff"}
		r.result.AbortedAttempts = aborts
		r.spend(wire.PartBackoff, 2)
	})
	expect(t, "", late, func(r *run) { r.Protocol.AwaitsRetries = false })
	threshold(t, "wait for each retry", 0, 1, func(r *run, n uint64) {
		late(r)
		r.result.WindowNS++
		r.Settings.MaxAttempts, r.result.GivenUp = 5, n
	})
}

func TestLivelockAdvice(t *testing.T) {
	for want, change := range map[string]func(*Setup){
		"try --mpl 2":                     func(s *Setup) { s.Clients = 3 },
		"try --mpl 1":                     func(s *Setup) { s.MPL = 2 },
		"try --retry exponential --mpl 2": func(s *Setup) { s.Retry = client.RetryImmediate },
		"try --retry exponential":         func(s *Setup) { s.Retry, s.Clients = client.RetryImmediate, 2 },
	} {
		s := &healthy().Settings
		change(s)
		if got := LivelockAdvice(s).String(); !strings.HasSuffix(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
