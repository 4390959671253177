package collect

import "interleave/reports/analysis/metric"

// This file finds the clients that a phase of a closed loop does not serve, whether or not a later one does.

// starved counts a starved request against each phase in three quarters of which it was in progress. The other quarter lets the
// phase's load build up, as a warm-up does.
func (p *phases) starved(r *slowRequest, class string) {
	if len(p.all) < 2 {
		return
	}
	from := r.arrival.Sub(p.began)
	to := from + r.age
	for i := p.indexAt(r.arrival); i < len(p.all) && p.all[i].From < to; i++ {
		s := &p.all[i]
		if length := s.To - s.From; min(to, s.To)-max(from, s.From) >= length-length/4 {
			if s.unserved == nil {
				s.unserved = map[string]uint64{}
			}
			s.unserved[class]++
		}
	}
}

// shutOut returns the unserved clients by class, if their fair share of the phase's commits is conclusive, or else nil. An
// ordinary run of retries may last for most of a short phase, but only for a few clients.
func (s *phaseStats) shutOut() map[string]uint64 {
	var clients uint64
	for _, n := range s.unserved { // order: a sum
		clients += n
	}
	if clients*s.commits < metric.ConclusiveRounds*uint64(max(s.Clients, 1)) {
		return nil
	}
	return s.unserved
}
