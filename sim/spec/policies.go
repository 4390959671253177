package spec

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/param"
	"interleave/internal/base/units"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/policies"
	"interleave/txnproto/policy"
)

const (
	admissionOrderName = "admission-order"
	attemptTimeoutName = "attempt-timeout"
	// minAttemptTimeout keeps the number of attempts in a run within reach.
	minAttemptTimeout = time.Microsecond
)

func policyNames(d policy.Decision) func() []string {
	return func() []string { return policies.Names(d) }
}

func retryField() Field {
	choices := policyNames(policy.ForRetry)
	return Field{
		Name: "retry", Group: groupRetry, Kind: KindChoice, Choices: choices, alternatives: usualValues,
		help: message.Sprintf("retry policy after an abort: immediate, fixed, exponential or adaptive (a random delay whose mean is the mean latency so far, up to %v)", message.Setting("backoff-max")),
		get:  retryName,
		set: func(r *Run, name string) error {
			switch builtin := slices.Index(client.RetryPolicyNames, name); {
			case builtin >= 0:
				r.Retry, r.RetryName = client.RetryPolicy(builtin), ""
			case policy.Named(policy.ForRetry, name) != nil:
				r.Retry, r.RetryName = client.RetryRegistered, name
			default:
				return unknownName("retry", name, choices())
			}
			return nil
		},
	}
}

func admissionOrderField() Field {
	f := choiceField(Field{
		Name: admissionOrderName, Group: groupClients, Choices: policyNames(policy.ForAdmission), load: true,
		help: message.Sprintf("admission policy, which chooses among the requests that wait for %v or for a client of an open loop: fifo, lifo or priority, the default with %v", message.Setting("mpl"), message.Setting("priority")),
	}, func(r *Run) *string { return &r.AdmissionOrder })
	f.get = admissionName
	return f
}

func backoffFactorField() Field {
	f := floatField(Field{
		Name: "backoff-factor", Group: groupRetry, Min: 1, Max: 1000,
		Help: "each retry delay is this multiple of the previous one",
	}, func(r *Run) *float64 { return &r.BackoffFactor })
	f.get = func(r *Run) string { return strconv.FormatFloat(r.Policies().Backoff.Factor, 'f', -1, 64) }
	return f
}

func attemptTimeoutField() Field {
	return durationField(Field{
		Name: attemptTimeoutName, Group: groupRetry,
		Help: "age at which an attempt is aborted and retried, unless it is committing; the nodes still do the work that it has queued; 0 = unlimited",
	}, func(r *Run) *time.Duration { return &r.AttemptTimeout })
}

func retryName(r *Run) string {
	if r.Retry == client.RetryRegistered {
		return r.RetryName
	}
	return client.RetryPolicyNames[r.Retry]
}

func admissionName(r *Run) string {
	return cmp.Or(r.AdmissionOrder, "fifo") // value: a Run from before this field admits in order
}

// retryReads reports whether the retry policy uses one of the settings of the backoff.
func retryReads(r *Run, setting string) bool {
	p := policy.Named(policy.ForRetry, retryName(r))
	return p != nil && slices.Contains(p.Settings, setting)
}

// Policies returns the selected policies.
func (r *Run) Policies() policies.Selection {
	return policies.Selection{
		Protocol: r.Protocol, Retry: retryName(r), Admission: admissionName(r), Params: r.Param, FreshKeys: r.FreshKeys,
		Backoff: policy.Backoff{Base: r.Backoff, Max: r.BackoffMax, Factor: cmp.Or(r.BackoffFactor, 2), Jitter: r.Jitter},
	}
}

// checkPolicies validates the names and the parameters of the policies, and the attempt timeout.
func (v *validator) checkPolicies() error {
	r := v.run
	for _, d := range []policy.Decision{policy.ForRetry, policy.ForAdmission} {
		if name := r.Get(string(d)); policy.Named(d, name) == nil {
			return unknownName(string(d), name, policies.Names(d))
		}
	}
	if err := r.Policies().CheckParams(); err != nil {
		return message.ErrorIn("param", "%w", err)
	}
	if r.AttemptTimeout != 0 && r.AttemptTimeout < minAttemptTimeout {
		return message.ErrorIn(attemptTimeoutName, "%s is not allowed: want 0 for none, or at least %s",
			units.Duration(r.AttemptTimeout), units.Duration(minAttemptTimeout))
	}
	return nil
}

// selectorOf returns the setting and the value that select a policy with the given parameter, or "".
func selectorOf(name string) (setting, value string) {
	for _, p := range policies.All() {
		switch _, d := policies.FindParam(policies.OwnersAmong([]*policy.Policy{p}), name); {
		case d == nil:
		case p.NewRetry != nil:
			return "retry", p.Name
		case p.NewAdmission != nil:
			return admissionOrderName, p.Name
		default:
			return "param", string(policy.ForGranting) + "=" + p.Name
		}
	}
	return "", ""
}

// dropForeignQueue removes an unqualified queue that is meant for another of the selected protocols. It returns a note if
// that could also have selected a granting policy.
func (d defaults) dropForeignQueue(r *Run) (note string) {
	const name = string(policy.ForGranting)
	value, given := r.Param[name]
	own, known := txnproto.ProtocolNamed(r.Protocol)
	if !given || !known {
		return ""
	}
	for _, selected := range d.given["protocol"].values {
		if other, ok := txnproto.ProtocolNamed(selected); !ok || !param.QueueIsFor(other.Params, own.Params, value) {
			continue
		}
		delete(r.Param, name)
		if value != param.Granting().Default && policy.Named(policy.ForGranting, value) != nil {
			return fmt.Sprintf("%s=%s sets the queue of %s, and no granting policy; for that, give PROTOCOL.%[1]s=%[2]s", name, value, selected)
		}
	}
	return ""
}
