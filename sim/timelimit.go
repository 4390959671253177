package sim

import (
	"slices"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/txnproto"
)

// explainAbortsAlone returns nil unless the protocol aborts some requests even on an idle cluster, where less contention is
// no remedy. The usual cause is a parameter that limits the age of a transaction. Pilot runs find that parameter, and confirm
// the advice.
func (r *run) explainAbortsAlone() message.Message {
	if gaveUp, err := r.givesUpAlone(nil); err != nil || !gaveUp {
		return nil
	}
	helps := func(changes note.Changes) bool {
		gaveUp, err := r.givesUpAlone(changes)
		return err == nil && !gaveUp
	}
	const headroom = 4 // over the mean latency of the slowest class
	ample := headroom * (r.slowestUncontended + time.Second).Truncate(time.Second)
	for _, p := range r.protocol.Params {
		raised := note.Changes{}.Set("param", r.spec.Protocol+"."+p.Name+"="+units.Duration(ample))
		if p.Kind != txnproto.ParamDuration || !helps(raised) {
			continue
		}
		args := note.Args{Subject: p.Name, Limit: r.params.Duration(p.Name), Changes: raised}
		if pipelined := (note.Changes{}).Set("pipeline", "true"); helps(pipelined) {
			args.Changes = pipelined // This keeps the protocol as it is.
		} else if timeout := r.spec.AttemptTimeout; 0 < timeout && timeout < ample { // It would be the next limit.
			args.Changes = raised.Set("attempt-timeout", units.Duration(ample))
		}
		r.note(finding.OutlastsLimit, args)
		return finding.TimeLimitAdvice(args)
	}
	return message.Text("attempts abort even with a single client")
}

// givesUpAlone reports whether a single client of the changed run gives up a request, for a reason that the protocol has registered.
func (r *run) givesUpAlone(changes note.Changes) (bool, error) {
	for _, zone := range pilotZones(&r.spec) {
		s := aloneSpec(&r.spec, zone)
		for _, c := range changes {
			if err := s.Set(c.Setting, c.Value); err != nil {
				return false, err
			}
		}
		classes, err := r.idleLatencies(s, &pilot{samples: pilotSamples, ownDesign: true})
		if err != nil || slices.ContainsFunc(classes, func(c idleLatency) bool { return c.gaveUp }) {
			return err == nil, err
		}
	}
	return false, nil
}
