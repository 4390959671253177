package fault

import (
	"slices"
	"time"

	"interleave/internal/kernel/rng"
)

// Bounds limits random faults.
type Bounds struct {
	// Horizon is the time by which every fault has healed. REQUIRES: at least 1ms.
	Horizon time.Duration
	// ClockJump exceeds the magnitudes of a plan's clock jumps, added up. Below 1ms, none are drawn.
	ClockJump time.Duration
}

// Draw returns a plan of n random faults of the given kinds, ordered by start time. It passes
// Check, and is empty if none of the kinds fits the cluster and the bounds.
func Draw(r *rng.Stream, from []*Kind, n int, s Shape, b Bounds) Plan {
	from = slices.Clone(from)
	var plan Plan
	for len(plan) < n && len(from) > 0 {
		i := intn(r, len(from))
		f, ok := from[i].Draw(r, s, b)
		if !ok {
			from = slices.Delete(from, i, i+1)
			continue
		}
		if f.Kind == ClockJump {
			b.ClockJump -= f.Kind.Value.span(f.Value)
		}
		plan = append(plan, f)
	}
	plan.Sort()
	return plan
}

// Draw returns a random fault of kind k that passes Check and has a duration. It reports false
// if the cluster or the bounds allow none.
func (k *Kind) Draw(r *rng.Stream, s Shape, b Bounds) (Fault, bool) {
	f := Fault{Kind: k}
	if v := k.Value; v != nil {
		least, most := v.drawn[0], v.drawn[1]
		if k == ClockJump {
			most = min(most, float64(b.ClockJump-1))
		}
		if most < least {
			return f, false
		}
		f.Value = drawRound(r, least, most)
		if v.signed && intn(r, 2) == 0 {
			f.Value = -f.Value
		}
	}
	// Half of the durations are uniform, so that many outlast an election timeout. The others
	// cover all orders of magnitude.
	horizon := int(b.Horizon / time.Millisecond)
	at := intn(r, horizon)
	duration := 1 + intn(r, horizon-at)
	if intn(r, 2) == 0 {
		duration = int(drawRound(r, 1, float64(horizon-at)))
	}
	f.At, f.Duration = time.Duration(at)*time.Millisecond, time.Duration(duration)*time.Millisecond

	const tries = 100 // even with one node, about one target in three fits
	for range tries {
		f.A, f.B = drawSide(r, k.Scope, s), nil
		if k.Scope.hasSides() && intn(r, 2) == 0 {
			f.B = drawSide(r, k.Scope, s)
		}
		if _, reason := f.misfit(s); reason == nil {
			return f, true
		}
	}
	return f, false
}

// drawSide favours single nodes, and among them leaders.
func drawSide(r *rng.Stream, scope Scope, s Shape) Side {
	if z := s.Zones; z != nil && len(z.Names) > 1 && scope.allows(RoleZone) && intn(r, 4) == 0 {
		return Side{{Role: RoleZone, Name: z.Names[intn(r, len(z.Names))]}}
	}
	if len(s.Services) > 0 && scope.allows(RoleService) && intn(r, max(2, 6-len(s.Services))) == 0 {
		return Side{{Role: RoleService, Name: s.Services[intn(r, len(s.Services))]}}
	}
	roles := scope.roles()
	if !scope.actsOnClients() {
		roles = append(roles, RoleNode, RoleLeader, RoleLeader)
	}
	counts := [...]int{RoleNode: s.Nodes, RoleLeader: s.Shards, RoleFollower: s.Shards, RoleClient: s.Clients}
	var side Side
	for {
		t := Target{Role: roles[intn(r, len(roles))]}
		if !t.Role.indexed() {
			if side == nil || t.Role == RoleClients && scope.hasSides() {
				side = append(side, t)
			}
			return side
		}
		if t.Index = intn(r, counts[t.Role]); !slices.Contains(side, t) {
			side = append(side, t)
		}
		if scope == ScopeBridge || intn(r, 4) > 0 {
			return side
		}
	}
}

// drawRound returns least times 1, 2, 3, 5, 7, 10, 20 and so on, up to most. Such values cover
// each order of magnitude equally and print briefly.
func drawRound(r *rng.Stream, least, most float64) float64 {
	var values []float64
	for decade := 1.0; least*decade <= most; decade = float64(decade * 10) {
		for _, digit := range []float64{1, 2, 3, 5, 7} {
			const scale = 100 // makes least whole, so that 0.07 is not 0.07000000000000001
			if x := float64(least*scale) * digit * decade / scale; x <= most {
				values = append(values, x)
			}
		}
	}
	return values[intn(r, len(values))]
}

func intn(r *rng.Stream, n int) int { return int(r.Uint64n(uint64(n))) }
