package audit

import (
	"fmt"

	"interleave/txnproto"
)

// reporter words violations, and keeps the first of each check.
type reporter struct {
	Config
	findings Findings
}

func (*reporter) report(v *Violation, format string, args ...any) {
	if *v == "" {
		*v = Violation(fmt.Sprintf(format, args...))
	}
}

func (r *reporter) locate(k txnproto.Key) string {
	return r.KeyName(k) + " on " + r.ShardOf(k).String()
}

func (r *reporter) describe(k txnproto.Key, c content) string {
	if !c.exists {
		return "no row"
	}
	return r.ValueName(k, c.value)
}

func (r *reporter) describeWrite(w *write) string {
	if !w.exists {
		return "a deletion of " + r.locate(w.key)
	}
	return r.ValueName(w.key, w.value) + " at " + r.locate(w.key)
}
