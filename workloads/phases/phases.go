// Package phases lets a workload change its requests in the course of a run.
//
// A workload needs no code for this. Each distinct set of parameters gets an instance of its own, and each client a new
// generator in each phase. The k-th request of a client within a phase is therefore the same under every protocol, however
// many requests the earlier phases had. One of the instances, Set.Main, describes the data of all.
package phases

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
)

// Set has the workloads of a run. As a Workload, it is the main one with generators that follow the phases.
type Set struct {
	txnproto.Workload
	// Instances are the distinct workloads, which all need the same calls before the first generator is created.
	Instances []txnproto.Workload
	phases    []phase
}

type phase struct {
	workload txnproto.Workload
	weights  []float64 // by class; nil for those of the workload
}

// Weight is the weight of a transaction class in a phase.
type Weight struct {
	Class string
	Value float64
}

// Steady returns the set of a run without phases.
func Steady(w txnproto.Workload) *Set { return &Set{Workload: w, Instances: []txnproto.Workload{w}} }

// Main returns the workload that describes the data. Its classes include those of all phases.
func (s *Set) Main() txnproto.Workload { return s.Workload }

// AddInstance adds a workload for later phases. REQUIRES: CheckData accepts it.
func (s *Set) AddInstance(w txnproto.Workload) error {
	if s.Workload == nil || len(w.Classes()) > len(s.Classes()) {
		s.Workload = w
	}
	if !slices.Equal(w.Classes(), s.Classes()[:len(w.Classes())]) {
		return fmt.Errorf("it has the classes %s, unlike another phase", classNames(w))
	}
	s.Instances = append(s.Instances, w)
	return nil
}

// AddPhase appends a phase of an instance, in which the given weights replace those of its classes.
func (s *Set) AddPhase(instance int, weights []Weight) error {
	w := s.Instances[instance]
	byClass, err := weightsByClass(w, weights)
	s.phases = append(s.phases, phase{w, byClass})
	return err
}

// Join connects the instances, after the last call of AddInstance.
func (s *Set) Join() {
	if j, ok := s.Workload.(clienthook.Joiner); ok && len(s.Instances) > 1 {
		j.Join(s.Instances)
	}
}

// Check implements txnproto.Workload. If an invariant depends on a parameter that changes, as that of bookings does on their
// length, the data can be expected to keep only its weakest form.
func (s *Set) Check(final txnproto.View) error {
	err := s.Workload.Check(final)
	if _, joined := s.Workload.(clienthook.Joiner); joined || err == nil || len(s.Instances) == 1 {
		return err
	}
	if slices.ContainsFunc(s.Instances, func(w txnproto.Workload) bool { return w.Check(final) == nil }) {
		return nil
	}
	return err
}

// Close stops the coroutines of the instances.
func (s *Set) Close() {
	for _, w := range s.Instances {
		if c, ok := w.(interface{ Close() }); ok {
			c.Close()
		}
	}
}

// Generator implements txnproto.Workload.
func (s *Set) Generator(seed rng.Seed, name string, client txnproto.ClientID) txnproto.Generator {
	if s.phases == nil {
		return s.Workload.Generator(seed, name, client)
	}
	return &generator{set: s, seed: seed, name: name, client: client, current: s.phases[0].generator(seed, name, client)}
}

func (p *phase) generator(seed rng.Seed, name string, client txnproto.ClientID) txnproto.Generator {
	g := p.workload.Generator(seed, name, client)
	if p.weights != nil {
		g.(clienthook.Successor).SetWeights(p.weights)
	}
	return g
}

const phaseInName = "/phase/"

func streamName(client string, phase int) string { return client + phaseInName + strconv.Itoa(phase) }

// Continues reports whether the generator of that name follows another of the same client in its run.
func Continues(name string) bool { return strings.Contains(name, phaseInName) }

func classNames(w txnproto.Workload) string { return input.Printable(strings.Join(w.Classes(), ", ")) }

// weightsByClass returns the weight of each class of w, or nil if none is given.
func weightsByClass(w txnproto.Workload, given []Weight) ([]float64, error) {
	if given == nil {
		return nil, nil
	}
	classes := w.Classes()
	if _, ok := w.Generator(0, "probe", 0).(clienthook.Successor); !ok || len(classes) < 2 {
		return nil, errors.New("the workload has no mix of classes whose weights could change: want a run with at least two classes")
	}
	weights := make([]float64, len(classes))
	own, hasOwn := w.(interface{ ClassWeights() []float64 })
	if hasOwn {
		copy(weights, own.ClassWeights())
	} else if len(given) < len(classes) {
		return nil, fmt.Errorf("the workload does not declare its weights: want one for each of %s", classNames(w))
	}
	for _, weight := range given {
		c := slices.Index(classes, input.Identifier(weight.Class, classes))
		switch {
		case c < 0:
			return nil, fmt.Errorf("class %q is unknown%s: want one of %s", weight.Class, names.Suggestion(weight.Class, classes), classNames(w))
		case hasOwn && own.ClassWeights()[c] == 0 && weight.Value > 0:
			return nil, fmt.Errorf("class %s is not in the workload's mix: want a weight above 0 for it there", classes[c])
		}
		weights[c] = weight.Value
	}
	if slices.Max(weights) == 0 {
		return nil, errors.New("every class has the weight 0: want at least one above 0")
	}
	return weights, nil
}
