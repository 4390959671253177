package steady

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

const ms = time.Millisecond

func automatic(change func(*Plan)) Plan {
	p := Plan{
		Clients: 10, Sessions: 10, Warmup: 100 * ms, ShortestWarmup: 100 * ms, Requests: 2000, ShortestRequests: 2000,
		ExtendsWarmup: true, ExtendsRequests: true, CanExtend: true, MaxVirtualTime: time.Hour,
	}
	if change != nil {
		change(&p)
	}
	return p
}

// lengths applies the rule to a run in which a request of 10 ms ends every millisecond, with the given change to each
// snapshot. It returns the number of requests in the warm-up and in the window.
func lengths(p Plan, change func(*Snapshot)) (warmup, window uint64) {
	for step, n := p.First(), uint64(1); ; n++ {
		s := Snapshot{
			Elapsed: time.Duration(n) * ms, Open: 10, Oldest: 9 * ms, MeanAge: 5 * ms,
			Totals: Totals{Ended: n, Work: 5 * n, LongestResponse: 10 * ms, Response: 1},
			Window: Window{Length: time.Duration(n-warmup) * ms, Ended: n - warmup},
		}
		s.Window.Series = Series{Commits: n - warmup, Throughput: result.Interval{Mean: 1000, Half: 100}, Latency: result.Interval{Mean: 100, Half: 5}}
		if change != nil {
			change(&s)
		}
		counted, last := n, step.Phase
		if last == Measuring {
			counted -= warmup
		}
		if p.Due(&step, counted, s.Work, s.Elapsed) {
			step = p.AtRequest(step, &s)
		}
		if step.At > 0 && step.At < s.Elapsed+ms {
			step = p.AtTime(step, &s)
		}
		switch {
		case step.Phase == Done:
			return warmup, n - warmup
		case last == WarmingUp:
			warmup = n
		}
	}
}

// Checks are a quarter apart, so a length may exceed the one that the rule asks for by that much.
func TestStoppingRule(t *testing.T) {
	open, pooled := func(p *Plan) { p.OpenLoop = true }, func(p *Plan) { p.Pooled = true }
	many := func(p *Plan) { p.Clients = 100 }
	// A shortfall of 4% is four standard deviations after 10,000 requests.
	behind := func(shortfall, half float64) func(*Snapshot) {
		return func(s *Snapshot) {
			s.Open, s.Window.Throughput.Half = int(shortfall*float64(s.Ended)), half
			s.Window.LatencyAge = s.Window.Length / 23
		}
	}
	for name, c := range map[string]struct {
		plan           func(*Plan)
		run            func(*Snapshot)
		warmup, window uint64
	}{
		"uncontended":             {nil, nil, 100, 2000},
		"four rounds":             {func(p *Plan) { p.Clients = 1000 }, nil, 4000, 2000},
		"8 and 24 mean ages":      {nil, func(s *Snapshot) { s.MeanAge = time.Second }, 8000, 24_000},
		"within raised limits":    {nil, func(s *Snapshot) { s.MeanAge = 6 * time.Second }, 48_000, 144_000},
		"beyond raised limits":    {nil, func(s *Snapshot) { s.MeanAge = 9 * time.Second }, 20_000, 40_000},
		"too much work":           {nil, func(s *Snapshot) { s.MeanAge, s.Work = 6*time.Second, 150*s.Ended }, 10_000, 20_000},
		"one slow request":        {nil, func(s *Snapshot) { s.LongestResponse = min(s.Elapsed*2/3, 5*time.Second) }, 100, 9900},
		"ever slower requests":    {nil, func(s *Snapshot) { s.Oldest = min(s.Elapsed*8/10, 60*time.Second) }, 80_000, 40_000},
		"a stuck request":         {nil, func(s *Snapshot) { s.Oldest = s.Elapsed }, 20_000, 40_000},
		"a fixed window":          {func(p *Plan) { p.ExtendsRequests = false }, func(s *Snapshot) { s.MeanAge = time.Second }, 4000, 2000},
		"a fixed warm-up":         {func(p *Plan) { p.ExtendsWarmup = false }, func(s *Snapshot) { s.MeanAge = time.Second }, 100, 24_000},
		"slow requests come late": {nil, func(s *Snapshot) { s.MeanAge = time.Second * min(s.Elapsed/time.Second, 1) }, 8000, 24_000},
		"a transient":             {nil, func(s *Snapshot) { s.Window.Transient.Length = max(50*time.Second-s.Window.Length, 0) }, 100, 50_000},
		"a rare class":            {nil, func(s *Snapshot) { s.Window.ByClass = []uint64{1 + s.Window.Ended/1000} }, 100, 9000},
		"imprecise":               {nil, func(s *Snapshot) { s.Window.Throughput.Half = 101 }, 100, 40_000},
		"imprecise, pooled":       {pooled, func(s *Snapshot) { s.Window.Throughput.Half = 101 }, 100, 2000},
		"conflicts":               {nil, func(s *Snapshot) { s.Restarts = 0.031 }, 100, 6000},
		"few conflicts":           {nil, func(s *Snapshot) { s.Restarts = 0.03 }, 100, 2000},
		"near thrashing":          {many, func(s *Snapshot) { s.Blocking = 0.21 }, 400, 20_000},
		"past thrashing":          {many, func(s *Snapshot) { s.Blocking = 0.6 }, 400, 6000},
		"thrashing, pooled":       {func(p *Plan) { many(p); pooled(p) }, func(s *Snapshot) { s.Blocking = 0.21 }, 400, 6666},
		"ordered locks":           {func(p *Plan) { many(p); p.OrdersLocks = true }, func(s *Snapshot) { s.Blocking = 0.21 }, 400, 6000},
		"an open loop":            {open, nil, 100, 2000},
		"that queues, pooled":     {func(p *Plan) { open(p); pooled(p) }, func(s *Snapshot) { s.Queueing = 0.031 }, 100, 30_000},
		"with imprecise latency":  {open, func(s *Snapshot) { s.Window.Latency.Half = 5.1 }, 100, 40_000},
		"with drifting latency":   {open, func(s *Snapshot) { s.Window.LatencyAge = s.Window.Length / 23 }, 100, 200_000},
		"that falls behind":       {open, func(s *Snapshot) { s.Open, s.MeanAge = int(s.Ended), s.Elapsed/4 }, 1010, 2000},
		"slightly behind":         {open, behind(0.04, 19), 100, 10_000},
		"behind within the noise": {open, behind(0.04, 20), 100, 200_000},
		"imprecise over seeds":    {func(p *Plan) { open(p); pooled(p); p.Requests = 18_000 }, func(s *Snapshot) { s.Window.Latency.Half = 5.1 }, 100, 72_000},
		"a drifting workload":     {func(p *Plan) { p.Drifts = true }, func(s *Snapshot) { s.MeanAge = 6 * time.Second }, 5000, 20_000},
		"a target precision":      {func(p *Plan) { p.ExtendsRequests, p.Precision = false, 0.1 }, nil, 100, 1000},
	} {
		warmup, window := lengths(automatic(c.plan), c.run)
		within := func(got, want uint64) bool { return want <= got && got <= want*13/10 }
		if !within(warmup, c.warmup) || !within(window, c.window) {
			t.Errorf("%s: %d requests after %d, want %d after %d", name, window, warmup, c.window, c.warmup)
		}
	}
}

func TestSeedsOpenTheirWindowsThroughoutABurst(t *testing.T) {
	var count [10]int
	for seed := range uint64(100) {
		warmup, _ := lengths(automatic(func(p *Plan) { p.Seed = seed }), nil)
		count[warmup-101]++
	}
	if slices.Min(count[:]) < 9 || slices.Max(count[:]) > 11 {
		t.Errorf("the seeds that open after 1 to 10 further requests: %v", count)
	}
}

// A first-order process with the coefficient 0.8 has an autocorrelation time of four steps.
func TestAutocorrelationTime(t *testing.T) {
	random, values := rand.New(rand.NewPCG(1, 2)), make([]float64, 20_000)
	for i := 1; i < len(values); i++ {
		values[i] = 0.8*values[i-1] + 0.6*random.NormFloat64()
	}
	if got := AutocorrelationTime(values, 19, ms); got < 3700*time.Microsecond || got > 4300*time.Microsecond {
		t.Errorf("got %v, with an autocorrelation of %.3f", got, stats.Autocorrelation(values))
	}
	if got := AutocorrelationTime(values, 21, ms); got != 0 {
		t.Errorf("got %v for a series that varies by under 5%%", got)
	}
}

func TestRemedy(t *testing.T) {
	for want, change := range map[string]func(*Plan){
		"--extend both":                                    func(p *Plan) { p.ExtendsWarmup = false },
		"--extend both without --duration":                 func(p *Plan) { p.ExtendsRequests, p.Duration = false, 1100*ms },
		"--warmup 4s --duration 16s --max-virtual-time 1h": func(p *Plan) { p.Duration, p.MaxVirtualTime = 1100*ms, 5*time.Second },
		"--extend both without --precision":                func(p *Plan) { p.ExtendsRequests, p.Precision = false, 0.1 },
		"--warmup 4s --requests 12100 --extend both":       nil,
		"--warmup 4s --requests 12100":                     func(p *Plan) { p.CanExtend = false },
	} {
		r := &result.Result{Verdict: result.VerdictOK, Committed: 1000, WarmupNS: 100e6, WindowNS: 1e9}
		f := Finished{Plan: automatic(change), Snapshot: Snapshot{Elapsed: 1100 * ms, MeanAge: 500 * ms, Window: Window{Length: time.Second}}}
		if f.Assess(r); !Of(r).Has(outcome.ShortWindow) || Of(r).Remedy.String() != want {
			t.Errorf("notes %q, want the remedy %s", r.Notes, want)
		}
	}
}
