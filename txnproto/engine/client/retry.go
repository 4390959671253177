package client

import (
	"cmp"
	"time"

	"interleave/txnproto/policy"
)

// RetryPolicy determines the backoff before a client retries an aborted request.
type RetryPolicy uint8

// The policies.
const (
	RetryImmediate   RetryPolicy = iota // no backoff
	RetryFixed                          // a backoff of Base
	RetryExponential                    // a backoff of Base that grows by Factor with each retry, up to Max
	// RetryAdaptive draws the backoff from an exponential distribution whose mean is the mean latency so far
	// (Agrawal, Carey and Livny 1987). The backoff is capped at Max.
	RetryAdaptive
	// RetryRegistered stands for any other policy of package policy. It has no entry in RetryPolicyNames, and no Delay.
	RetryRegistered
)

// RetryPolicyNames are the policies' names in a spec, indexed by RetryPolicy.
var RetryPolicyNames = []string{"immediate", "fixed", "exponential", "adaptive"}

// Retry configures how a client retries aborted attempts.
type Retry struct {
	Policy      RetryPolicy
	Base        time.Duration // the first backoff, under RetryFixed and RetryExponential
	Max         time.Duration // the longest backoff, under RetryExponential and RetryAdaptive
	Jitter      float64       // the random fraction of a backoff, from 0 to 1, under RetryFixed and RetryExponential
	TimerSlack  time.Duration // how late a client wakes up when it sleeps through a backoff
	MaxAttempts int           // the retry limit, as a number of attempts; 0 means no limit
	FreshKeys   bool          // a retry draws new keys instead of repeating those of the first attempt
	Factor      float64       // the growth of the backoff under RetryExponential; 0 means 2
}

func (r Retry) backoff() policy.Backoff {
	return policy.Backoff{Base: r.Base, Max: r.Max, Factor: cmp.Or(r.Factor, 2), Jitter: r.Jitter}
}

// Delay returns the backoff before a retry. The argument next is the number of the next attempt, which is 2 for the
// first retry. The argument mean is the mean latency of the committed requests so far, or an estimate if no request
// has committed. The argument u supplies 64 random bits.
func (r Retry) Delay(next int, mean time.Duration, u uint64) time.Duration {
	p := policy.Named(policy.ForRetry, RetryPolicyNames[r.Policy]).NewRetry(policy.Env{Backoff: r.backoff()})
	d, _ := p.Backoff(&policy.Ended{Request: policy.Request{Attempt: next - 1}, MeanLatency: mean, Random: u})
	return d
}
