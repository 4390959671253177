package policy

import (
	"math"
	"time"

	"interleave/internal/kernel/rng"
)

// Retry decides what follows an abort. It is not asked once the request has reached --max-attempts or its deadline.
type Retry interface {
	// Backoff returns how long the request waits before its next attempt, or false to give it up.
	Backoff(aborted *Ended) (wait time.Duration, retry bool)
}

// Backoff has the values of the settings backoff, backoff-max, backoff-factor and jitter.
type Backoff struct {
	Base, Max      time.Duration
	Factor, Jitter float64
}

var backoffSettings = []string{"backoff", "backoff-max", "backoff-factor", "jitter"}

func init() {
	Register(&Policy{
		Name: "immediate", Help: "no backoff",
		NewRetry: func(Env) Retry { return fixed{} },
	})
	Register(&Policy{
		Name: "fixed", Help: "the same backoff before each retry", Settings: []string{"backoff", "jitter"},
		NewRetry: func(e Env) Retry { return fixed(e.Backoff) },
	})
	Register(&Policy{
		Name: "exponential", Help: "a backoff that grows with each retry, up to a limit", Settings: backoffSettings,
		NewRetry: func(e Env) Retry { return exponential(e.Backoff) },
	})
	Register(&Policy{
		Name: "adaptive", Help: "a random backoff whose mean is the mean latency so far", Settings: []string{"backoff", "backoff-max"},
		NewRetry: func(e Env) Retry { return adaptive(e.Backoff) },
	})
}

type fixed Backoff

// Backoff implements Retry.
func (b fixed) Backoff(a *Ended) (time.Duration, bool) {
	// The random part is the backoff × jitter × a fraction in [0, 1). The jitter is converted to millionths and
	// the fraction to 31 bits, so that the result is the same on every architecture.
	random := int64(b.Base) / 1000 * int64(b.Jitter*1e6) / 1000
	hi := int64(a.Random >> 33)
	return b.Base - time.Duration(random) + time.Duration(float64(random)*float64(float64(hi)/(1<<31))), true
}

type exponential Backoff

// Backoff implements Retry.
func (b exponential) Backoff(a *Ended) (time.Duration, bool) {
	// Exponentiation by squaring, because a factor near 1 may take any number of attempts to reach the limit.
	wait, power := float64(b.Base), b.Factor
	for n := a.Attempt - 1; n > 0 && wait > 0; n /= 2 {
		if n%2 == 1 {
			wait = float64(wait * power)
		}
		power = float64(power * power)
	}
	b.Base = b.Max
	if wait < float64(b.Max) {
		b.Base = time.Duration(math.Round(wait))
	}
	return fixed(b).Backoff(a)
}

// adaptive follows Agrawal, Carey and Livny 1987.
type adaptive Backoff

// Backoff implements Retry.
func (b adaptive) Backoff(a *Ended) (time.Duration, bool) {
	mean := a.MeanLatency
	if mean <= 0 {
		mean = b.Base
	}
	// A longer backoff raises the mean latency, which in turn lengthens the backoff. Max bounds this feedback loop.
	d := rng.Exponential(mean)
	return min(d.At(a.Random), b.Max), true
}
