package client

import (
	"fmt"
	"strings"
	"time"

	"interleave/sim/rng"
)

// RetryPolicy determines the backoff before a client retries an aborted request.
type RetryPolicy uint8

// The policies.
const (
	RetryImmediate   RetryPolicy = iota // no backoff
	RetryFixed                          // a backoff of Base
	RetryExponential                    // a backoff of Base that doubles with each retry, up to Max
	// RetryAdaptive draws the backoff from an exponential distribution whose mean is the mean latency so far
	// (Agrawal, Carey and Livny 1987). The backoff is capped at Max.
	RetryAdaptive
)

// RetryPolicyNames are the policies' names in a spec, indexed by RetryPolicy.
var RetryPolicyNames = []string{"immediate", "fixed", "exponential", "adaptive"}

// ParseRetryPolicy returns the policy with the given name.
func ParseRetryPolicy(s string) (RetryPolicy, error) {
	for i, n := range RetryPolicyNames {
		if n == s {
			return RetryPolicy(i), nil
		}
	}
	return 0, fmt.Errorf("retry: unknown policy %q: want one of %s", s, strings.Join(RetryPolicyNames, ", "))
}

// Retry configures how a client retries aborted attempts.
type Retry struct {
	Policy      RetryPolicy
	Base        time.Duration // the first backoff, under RetryFixed and RetryExponential
	Max         time.Duration // the longest backoff, under RetryExponential and RetryAdaptive
	Jitter      float64       // the random fraction of a backoff, from 0 to 1, under RetryFixed and RetryExponential
	TimerSlack  time.Duration // how late a client wakes up when it sleeps through a backoff
	MaxAttempts int           // the retry limit, as a number of attempts; 0 means no limit
	FreshKeys   bool          // a retry draws new keys instead of repeating those of the first attempt
}

// Delay returns the backoff before a retry. The argument next is the number of the next attempt, which is 2 for the
// first retry. The argument mean is the mean latency of the committed requests so far, or an estimate if no request
// has committed. The argument u supplies 64 random bits.
func (r Retry) Delay(next int, mean time.Duration, u uint64) time.Duration {
	var d time.Duration
	switch r.Policy {
	case RetryImmediate:
		return 0
	case RetryFixed:
		d = r.Base
	case RetryExponential:
		d = r.Base
		for i := 2; i < next && d < r.Max; i++ {
			d *= 2
		}
		d = min(d, r.Max)
	case RetryAdaptive:
		if mean <= 0 {
			mean = r.Base
		}
		// A longer backoff raises the mean latency, which in turn lengthens the backoff. Max bounds this feedback
		// loop.
		d := rng.Exponential(mean)
		return min(d.At(u), r.Max)
	default:
		panic("client: unknown retry policy")
	}
	// The random part is d × jitter × a fraction in [0, 1). The jitter is converted to millionths and
	// the fraction to 31 bits, so that the result is the same on every architecture.
	random := int64(d) / 1000 * int64(r.Jitter*1e6) / 1000
	hi := int64(u >> 33)
	return d - time.Duration(random) + time.Duration(float64(random)*float64(float64(hi)/(1<<31)))
}
