package testbed

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/message"
)

// This file converts several <work> elements to the setting phases. It follows ThreadBench.runRateLimitedMultiPhase and
// WorkloadState.switchToNextPhase of BenchBase.

const maxPhases = 1000

// excludePhases has the settings that give the run another length, or that need a steady load.
const excludePhases = "phases requests per-client precision extend=warmup extend=both clients=peak dedicated-clients retry-buffer"

// work is a phase of the file.
type work struct {
	load
	element *element
	number  int               // its position in <works>, from 1
	types   []transactionType // including those with the weight 0
	time    time.Duration
}

// enabledWorks returns the phases that are not disabled, with only their element and number.
func (b *benchBase) enabledWorks() (works []work) {
	for i, e := range b.child(b.root, "works").all("work") {
		if !isDisabledRate(b.child(e, "rate")) {
			works = append(works, work{element: e, number: i + 1})
		}
	}
	return works
}

// readWorks returns the phases to simulate, or nil if that is only the first enabled one.
func (b *benchBase) readWorks(types []transactionType) []work {
	works := b.enabledWorks()
	if len(works) < 2 || b.err != nil {
		return nil
	}
	for _, flag := range strings.Fields(excludePhases) {
		key, value, _ := strings.Cut(flag, "=")
		if b.overridden(key) && (value == "" || slices.Contains(b.overrides[key], value)) {
			b.approximatef("with %v, the file's phases do not apply, apart from the settings of phase %d", message.SettingValue(key, value), works[0].number)
			return nil
		}
	}
	if b.steady {
		b.approximatef("this command needs a steady load, so only phase %d runs", works[0].number)
		return nil
	}
	if len(works) > maxPhases {
		b.failf(0, "%d phases are enabled: want at most %d", len(works), maxPhases)
	}
	for i := range works {
		b.readWork(&works[i], types)
	}
	if b.err == nil && b.overridden("duration") {
		shortest := slices.MinFunc(works, func(a, b work) int { return cmp.Compare(a.time, b.time) })
		if scale(shortest.time, combine(works).time, b.givenDuration("duration")-b.givenDuration("warmup")) <= time.Millisecond {
			b.failf(0, "%v is too short for phase %d: want over 1ms for each", message.Setting("duration"), shortest.number)
		}
	}
	if b.err != nil {
		return nil
	}
	if len(works) < len(b.child(b.root, "works").all("work")) {
		b.approximatef("disabled phases are left out, whereas BenchBase is idle for their <time>")
	}
	for _, w := range works[1:] {
		w.element.used = true
	}
	return works
}

func (b *benchBase) readWork(w *work, types []transactionType) {
	w.types = slices.Clone(types)
	b.refuseSerial(w.element)
	b.requireTime(w.element)
	w.time = b.seconds(w.element, "time", 1)
	if b.readWeights(w.element, w.types); b.err == nil {
		w.load = b.readLoad(w.element, running(w.types))
	}
}

// combine returns the settings of the run, from which the phases depart. A transaction has the first weight above 0 that a phase
// gives it. The run has a rate or waits only if every phase does.
func combine(works []work) work {
	run := work{load: works[0].load, types: slices.Clone(works[0].types)}
	for _, w := range works {
		for i := range run.types {
			run.types[i].weight = cmp.Or(run.types[i].weight, w.types[i].weight)
		}
		run.time += w.time
		run.terminals, run.regular = max(run.terminals, w.terminals), run.regular || w.regular
		run.expected = max(run.expected, w.expected)
		if w.rate == 0 {
			run.rate = 0
		}
		if w.wait == 0 {
			run.wait = 0
		}
	}
	return run
}

// setPhases sets the workload, the load and the length of a run with several phases. The first phase includes the warm-up.
func (b *benchBase) setPhases(works []work) {
	run := combine(works)
	b.setWorkload(running(run.types))
	b.setLoad(run.load, running(run.types))
	warmup, total := b.warmup(), b.givenDuration("duration")
	if total == 0 {
		warmup = b.setWarmup(warmup)
		total = warmup + run.time
		b.allowLength(total, run.expected)
	} else {
		warmup = b.givenDuration("warmup")
		b.approximatef("the phases keep their proportions, but are scaled to fit %v", message.Setting("duration"))
	}
	var texts []string
	var begin, elapsed time.Duration
	for _, w := range works {
		elapsed += w.time
		end := total
		if elapsed < run.time {
			end = warmup + scale(elapsed, run.time, total-warmup)
		}
		changes := strings.Join(append(b.loadChanges(w, run), b.weightChanges(w, run)...), ",")
		texts = append(texts, strings.TrimSuffix(fmt.Sprintf("work-%d:%s:%s", w.number, format(end-begin), changes), ":"))
		begin = end
	}
	b.set("phases", strings.Join(texts, ";"))
	b.HasPhases = true
}

// scale returns the same share of length that part is of whole.
func scale(part, whole, length time.Duration) time.Duration {
	return time.Duration(float64(length) * float64(part) / float64(whole)).Round(time.Microsecond)
}

func (b *benchBase) weightChanges(w, run work) (changes []string) {
	replaced := !b.keepsWorkload() || !b.keepsMix() || b.overridden("workload-param.transactions", "classes")
	for i, t := range w.types {
		if t.weight != run.types[i].weight && !replaced && len(running(run.types)) > 1 {
			changes = append(changes, "weight."+b.benchmark.transactions[t.index]+"="+format(t.weight))
		}
	}
	return changes
}

func (b *benchBase) loadChanges(w, run work) (changes []string) {
	open := run.rate > 0 || b.givenNumber("rate") > 0
	if w.terminals < run.terminals && open {
		b.approximatef("<active_terminals> cannot change in an open loop, so every phase has %s terminals", format(run.terminals))
	} else if w.terminals < run.terminals {
		changes = append(changes, "clients="+format(w.terminals))
	}
	switch {
	case open && w.rate != run.rate:
		b.approximatef("requests that are queued at the end of a phase stay queued, whereas BenchBase drops them")
		changes = append(changes, "rate="+format(w.rate))
	case !open && w.rate > 0:
		b.approximatef("a run cannot switch between an open and a closed loop, so each <rate> becomes a think time, " +
			"which gives about that rate, or less if requests conflict or queue")
		// By Little's law, a terminal's cycle takes terminals/rate, of which the request itself is a part.
		seconds := max(0, w.terminals/w.rate-1/mixRate(running(w.types), b.benchmark.terminalRates))
		if think := time.Duration(seconds*1e6) * time.Microsecond; think > 0 {
			changes = append(changes, "think=exp:"+format(think))
		}
	case w.wait != run.wait && (run.wait == 0 || !hasStandardWaits(running(run.types))): // The standard waits follow the mix.
		changes = append(changes, "think="+b.thinkTime(running(w.types), w.wait))
	}
	return changes
}
