package workloads

import (
	"fmt"
	"slices"

	"interleave/internal/base/param"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// maxOps bounds the operations of one transaction.
const maxOps = 1_000_000

const customMix = "custom"

var ycsbInfo = Info{
	Name: "ycsb",
	Help: "YCSB key-value transactions: a core mix (a to f), a custom mix or several transaction classes",
	Params: slices.Concat(
		[]txnproto.Param{
			keysParam(100_000, rng.MaxKeys),
			{
				Name: "ops", Kind: txnproto.ParamInt, Default: "10", Min: 1, Max: maxOps,
				Help:  "operations per transaction, on distinct keys (YCSB itself uses 1); a read-modify-write counts as one",
				Needs: []*txnproto.ParamNeed{needsInheritedOps},
			},
			{
				Name: "mix", Kind: txnproto.ParamChoice, Default: customMix, Choices: []string{customMix, "a", "b", "c", "d", "e", "f"},
				Help:  "operation mix: a YCSB core workload, or custom for the given fractions (by default 50% read, 50% read-modify-write)",
				Needs: []*txnproto.ParamNeed{needsInheritedShares},
			},
		},
		shareParams(),
		[]txnproto.Param{{
			Name: "classes", Kind: txnproto.ParamString, Default: "",
			Help: "transaction classes as semicolon-separated NAME:WEIGHT:SETTINGS, such as short:9:ops=4; long:1:ops=40,read=1; a class can set ops, the fractions, keys, theta, op-think and cpu-op",
		}},
		keyParams("uniform"),
		[]txnproto.Param{
			{
				Name: "scan-length-min", Kind: txnproto.ParamInt, Default: "1", Min: 1, Max: 1e6,
				Help:  "minimum scan length, in keys",
				Needs: []*txnproto.ParamNeed{needsScans},
			},
			{
				Name: "scan-length-max", Kind: txnproto.ParamInt, Default: "100", Min: 1, Max: 1e6,
				Help:  "maximum scan length, in keys",
				Needs: []*txnproto.ParamNeed{needsScans},
			},
			{
				Name: "scan-lengths", Kind: txnproto.ParamChoice, Default: "uniform", Choices: []string{"uniform", "zipfian"},
				Help:  "scan length distribution; zipfian favours short scans",
				Needs: []*txnproto.ParamNeed{needsScans, needsScanLengths},
			},
			valueBytesParam(1000),
			opThinkParam("0s"),
			{
				Name: "writes", Kind: txnproto.ParamChoice, Default: writesInTurn, Choices: []string{writesInTurn, writesLast, writesAtomic},
				Help:  "write order: in-turn = interleaved with reads; last = after all reads, so a read-modify-write needs a lock upgrade; " + writesAtomicHelp,
				Needs: []*txnproto.ParamNeed{param.Conflicts},
			},
			{
				Name: "write-think", Kind: txnproto.ParamString, Dist: true, Default: "0s",
				Requires: txnproto.ParamCondition{Param: "writes", Value: writesLast},
				Help:     "think time between the reads and the writes, as a distribution such as exp:1s",
			},
			{
				Name: rmwThinkName, Kind: txnproto.ParamString, Dist: true, Default: "0s",
				Requires: txnproto.ParamCondition{Param: "writes", Value: writesInTurn},
				Help:     "think time within each read-modify-write, between its read for update and its write",
			},
			{
				Name: "order", Kind: txnproto.ParamChoice, Default: orderDrawn, Choices: []string{orderDrawn, orderByKey},
				Help:  "operation order: drawn = random; by-key = key order, which prevents lock-order deadlocks",
				Needs: []*txnproto.ParamNeed{needsSeveralOps},
			},
			needing(txnShardsParam("shards per transaction (at most all), starting with the client's home shard; keys are drawn per shard; 0 = draw from all keys"), param.SeveralShards),
			remoteParam("distributed, cross-shard transactions"),
			needing(waitParam("block"), param.Conflicts),
			{Name: "undo", Kind: txnproto.ParamFloat, Default: "0", Min: 0, Max: 1, Help: "fraction of transactions that roll back to a savepoint once and repeat their second half"},
			{Name: "rollback", Kind: txnproto.ParamFloat, Default: "0", Min: 0, Max: 1, Help: "fraction of transactions that end in an application rollback instead of a commit"},
		},
		homeParams(),
	),
	make:    newYCSB,
	actions: ycsbActions,
}

// When a transaction writes.
const (
	writesInTurn = "in-turn"
	writesLast   = "last"
	writesAtomic = "atomic"

	writesAtomicHelp = "atomic = like in-turn, but a read-modify-write is a single operation, as in DBx1000"
)

func shareParams() []txnproto.Param {
	out := make([]txnproto.Param, len(shareKinds))
	for i, k := range shareKinds {
		out[i] = txnproto.Param{
			Name: k.String(), Kind: txnproto.ParamString, Default: "",
			Help:  "fraction of operations (0 to 1) that " + shareHelp[k],
			Needs: []*txnproto.ParamNeed{needsInheritedShares},
		}
	}
	return out
}

// ycsb is the workload of independent operations. Each goes to the database once, but for
// a read-modify-write, which reads a row and then writes it, as in YCSB. Rows are numbers,
// and writes set new random ones, whatever was read. A key that is not there
// (deleted, or its insert failed) is read as absent.
//
// No two requests insert the same key, and an insert keeps its key over retries; see newKey.
type ycsb struct {
	keyChoice
	mix        mix
	keys       uint64
	clients    uint64
	newest     *newestKeys // set if grower is, in any phase
	scanMin    uint64
	scans      rng.Chooser
	valueBytes int
	byKey      bool     // operations are sorted by key
	atomic     bool     // a read-modify-write is one Modify, not a ReadForUpdate and a Write
	last       bool     // all reads come before the writes
	writeThink rng.Dist // and between them is this pause
	opThink    rng.Dist // between the operations of a class that does not set its own
	rmwThink   rng.Dist // between the ReadForUpdate and the Write of a read-modify-write
	wait       txnproto.WaitMode
	undo       float64
	rollback   float64
	together   bool // see Pipeline
	draws      draws
	hotOp      int // of workload hot-row: the number, from 1, of the operation on that row

	inserts, deletes bool // some transaction does, in any phase

	classOfClient []txnproto.ClassID // nil unless the clients are dedicated
}

func newYCSB(p txnproto.Params, clients int) (txnproto.Workload, error) {
	w := &ycsb{keys: uint64(p.Int("keys")), clients: uint64(clients), valueBytes: p.Int("value-bytes")}
	w.wait, w.undo, w.rollback = waitMode(p), p.Float("undo"), p.Float("rollback")
	var err error
	if w.opThink, err = opThink(p); err != nil {
		return nil, err
	}
	if w.mix, err = ycsbMix(p, w.opThink); err != nil {
		return nil, err
	}
	w.inserts, w.deletes = w.mix.has(txnproto.Insert), w.mix.has(txnproto.Delete)
	for i := range w.mix.classes {
		if err := w.mix.classes[i].checkKeys(w.keys); err != nil {
			return nil, err
		}
	}
	if w.chooser, err = newChooser(p, w.keys); err != nil {
		return nil, err
	}
	w.stepper = newStepper(w.chooser, clients, w.mix.opsMax())
	w.grower, _ = w.chooser.(rng.Grower)
	if w.grower != nil {
		w.newest = newNewestKeys(w.keys)
	}
	if err := w.setWrites(p); err != nil {
		return nil, err
	}
	if err := w.setShards(p, clients); err != nil {
		return nil, err
	}
	for i := range w.mix.classes {
		if err := w.setClassKeys(&w.mix.classes[i], p); err != nil {
			return nil, err
		}
	}
	least, most := p.Int("scan-length-min"), p.Int("scan-length-max")
	if least > most {
		return nil, clashf([]string{"scan-length-min", "scan-length-max"}, "scan-length-min is %d: want 1 to scan-length-max (%d)", least, most)
	}
	w.scanMin = uint64(least)
	theta := lengthThetas[p.Choice("scan-lengths")]
	w.scans = rng.NewZipf(uint64(most-least+1), theta)
	return w, nil
}

// Share returns the fraction of the operations that have a kind, such as "read". ok is false if the workload has
// several classes, or if there is no such kind.
func (w *ycsb) Share(kind string) (share float64, ok bool) {
	i := slices.Index(shareNames(), kind)
	if i < 0 || len(w.mix.classes) != 1 {
		return 0, false
	}
	return w.mix.classes[0].shares[shareKinds[i]], true
}

// ycsbMix makes the classes from the parameters mix, ops, the shares and classes. If only the share of reads is given,
// the other operations are read-modify-writes, as they are by default.
func ycsbMix(p txnproto.Params, think rng.Dist) (mix, error) {
	given := map[string]string{}
	for _, k := range shareKinds {
		if text := p.String(k.String()); text != "" {
			given[k.String()] = text
		}
	}
	letter := p.Choice("mix")
	base := class{name: "all", opsMin: p.Int("ops"), opsMax: p.Int("ops"), think: think}
	var err error
	switch {
	case letter != customMix && len(given) > 0:
		return mix{}, clashf(append(givenNames(given), "mix"), "mix is %s, which fixes the operation fractions: want mix %s to set them", letter, customMix)
	case letter != customMix:
		base, err = parseSettings(coreMixes[letter].shares, base)
	case len(given) == 0:
		base, err = parseSettings("read=0.5,rmw=0.5", base)
	case len(given) == 1 && given[txnproto.Read.String()] != "":
		var s shares
		s[txnproto.Read], err = parseShare(txnproto.Read.String(), given[txnproto.Read.String()])
		s[txnproto.Modify] = 1 - s[txnproto.Read]
		base.setShares(s)
	default:
		var s shares
		s, err = newShares(given)
		base.setShares(s)
	}
	if err != nil {
		return mix{}, err
	}
	if text := p.String("classes"); text != "" {
		return parseClasses(text, base)
	}
	m := mix{}
	m.add(base, 1)
	return m, nil
}

// CoreDistribution returns the distribution with which YCSB defines its core
// mix of that letter, or "" for another mix.
func CoreDistribution(letter string) string { return coreMixes[letter].distribution }

// CoreTheta is the skew of the zipfian keys of YCSB's core mixes.
const CoreTheta = 0.99

// lengthThetas is the skew of YCSB's distributions of scan and field lengths.
var lengthThetas = map[string]float64{"uniform": 0, "zipfian": CoreTheta}

func (w *ycsb) setShards(p txnproto.Params, clients int) (err error) {
	if w.byShard, err = newShardChoice(p, w.chooser, clients); err != nil {
		return err
	}
	if w.mix.has(txnproto.Insert) || w.mix.has(txnproto.Scan) {
		return w.byShard.refuse("inserts and scans can access any shard", "a mix without them", "mix", "insert", "scan", "classes")
	}
	return w.byShard.homes.calibrate(1-w.mix.singleOpShare(), 0, "a transaction of one operation has one home", "ops", "classes")
}

// SetHomes implements txnproto.Homed.
func (w *ycsb) SetHomes(h *txnproto.Homes) (bool, error) { return w.byShard.setHomes(h) }

// Classes implements txnproto.Workload.
func (w *ycsb) Classes() []string {
	names := make([]string, len(w.mix.classes))
	for i := range w.mix.classes {
		names[i] = w.mix.classes[i].name
	}
	return names
}

// CPUOp returns the CPU time of an operation of a class, if the class sets one.
func (w *ycsb) CPUOp(class txnproto.ClassID) (rng.Dist, bool) {
	if d := w.mix.classes[class].cpu; d != nil {
		return *d, true
	}
	return rng.Dist{}, false
}

// MinOps is the length of the shortest transaction, for memory estimates.
func (w *ycsb) MinOps() int {
	return slices.MinFunc(w.mix.classes, func(a, b class) int { return a.opsMin - b.opsMin }).opsMin
}

// InitialKeys implements txnproto.Workload.
func (w *ycsb) InitialKeys() uint64 { return w.keys }

// Initial implements txnproto.Workload: every row begins as 0.
func (w *ycsb) Initial(txnproto.Key) txnproto.Value { return 0 }

// ValueBytes implements txnproto.Workload.
func (w *ycsb) ValueBytes() int { return w.valueBytes }

// HasInvariant reports whether Check can fail. With both inserts and deletes, any set of keys may remain.
func (w *ycsb) HasInvariant() bool { return !w.inserts || !w.deletes }

// Check implements txnproto.Workload. Independent operations keep no invariant
// over rows; what can be held of one is that its key was the workload's to write,
// and that without deletes no initial row is missing.
func (w *ycsb) Check(final txnproto.View) error {
	var bad error
	final.Inserted(func(r txnproto.Row) {
		if bad == nil && !w.inserts {
			bad = fmt.Errorf("key %d exists, but no transaction inserts it", r.Key)
		}
	})
	final.Deleted(func(k txnproto.Key) {
		if bad == nil && !w.deletes {
			bad = fmt.Errorf("key %d is missing, but no transaction deletes it", k)
		}
	})
	return bad
}

// Generator implements txnproto.Workload.
func (w *ycsb) Generator(seed rng.Seed, name string, client txnproto.ClientID) txnproto.Generator {
	return &ycsbGenerator{w: w, streams: newStreams(seed, name), client: uint64(client)}
}

// ycsbGenerator makes one client's programs.
type ycsbGenerator struct {
	origin
	succession
	w       *ycsb
	streams streams
	client  uint64
	next    uint64 // number of the coming program
}

// Next implements txnproto.Generator.
func (g *ycsbGenerator) Next(recycled txnproto.Program) txnproto.Program {
	p, ok := recycled.(*ycsbProgram)
	if !ok {
		p = &ycsbProgram{}
	}
	if newest := g.w.newest; newest != nil {
		newest.acknowledge(p.ops) // The caller may have skipped the recycled program, or not reported its end.
		p.drawable = newest.drawable()
	}
	p.gen, p.origin, p.n, p.inserted, p.wait = g, g.origin, g.next, g.totals.inserts, g.w.wait
	g.totals.inserts += p.draw()
	p.together = g.w.together && !g.w.pausesEachOp(&g.w.mix.classes[p.class])
	g.next++
	return p
}

// ycsbProgram is one request: its operations, drawn beforehand.
type ycsbProgram struct {
	// What every step looks at comes first, to share a cache line.
	steps     []ycsbOp // what it does in turn: ops, unless writes come last
	at        int
	reads     int   // with writes last: so many steps come before them; else -1
	modifying bool  // operation at, or some of those, have read their rows and are to write them
	together  bool  // see ycsb.Pipeline
	thought   bool  // the pause before the writes is over
	undoes    bool  // goes back to its middle once
	rollsBack bool  // in the end, instead of committing
	stage     uint8 // of going back: how many of its two steps are done
	wait      txnproto.WaitMode
	class     txnproto.ClassID
	pacer     pacer

	homeRows
	gen      *ycsbGenerator
	origin   origin
	n        uint64
	inserted uint64 // rows that the generator's programs before this one insert
	drawable uint64 // if the chooser follows the inserts, the number of keys when the request began
	fresh    int    // the attempt whose keys these are; 0: those of the first
	from     int    // of those handed out together, the first; the last is before at
	ops      []ycsbOp
	sorted   []ycsbOp // steps, where they are not ops
}

// ycsbOp is the part of a txnproto.Op that a program draws.
type ycsbOp struct {
	kind   txnproto.OpKind
	length uint32 // of a scan
	key    txnproto.Key
	value  txnproto.Value
}

// expand fills in op from o, in place: a returned Op would be copied.
func (p *ycsbProgram) expand(op *txnproto.Op, o ycsbOp) {
	*op = txnproto.Op{}
	op.Kind, op.Wait, op.Key, op.Value = o.kind, p.wait, o.key, o.value
	if o.kind == txnproto.Scan {
		op.End = o.key + txnproto.Key(o.length)
	}
}

// splits reports whether an operation of this kind is sent as a read for update and a write.
func (p *ycsbProgram) splits(kind txnproto.OpKind) bool {
	return kind == txnproto.Modify && !p.gen.w.atomic
}

// appendOp appends the expansion of o to ops.
func (p *ycsbProgram) appendOp(ops []txnproto.Op, o ycsbOp) []txnproto.Op {
	ops = append(ops, txnproto.Op{})
	p.expand(&ops[len(ops)-1], o)
	return ops
}

// draw makes the program's operations anew and returns how many are inserts.
func (p *ycsbProgram) draw() (inserts uint64) {
	p.fresh = 0
	inserts = p.drawShape()
	p.drawKeys()
	p.order()
	return inserts
}

// drawShape draws the program's operations, but for their keys. Its class, and whether it goes
// back or rolls back, are those of the first draw.
func (p *ycsbProgram) drawShape() (inserts uint64) {
	w := p.gen.w
	s := w.draws.shapeOf(&p.gen.streams, p.n, p.fresh)
	class := w.mix.pick(s)
	if p.gen.weights != nil {
		class = p.gen.weights.pick(0, 0, s)
	}
	if w.classOfClient != nil {
		p.class = w.classOfClient[p.gen.client]
	} else if p.fresh == 0 {
		p.class = class
	}
	c := &w.mix.classes[p.class]
	n := c.length(s)
	p.ops = slices.Grow(p.ops[:0], n)[:n]
	for i := range p.ops {
		op := &p.ops[i]
		*op = ycsbOp{kind: c.kind(s.Uint64())}
		if c.sequence != nil {
			op.kind = c.sequence[i]
		}
		switch op.kind {
		case txnproto.Read, txnproto.ReadForUpdate, txnproto.Delete:
		case txnproto.Write, txnproto.Modify:
			op.value = txnproto.Value(s.Uint64() >> 1)
		case txnproto.Insert:
			op.value = txnproto.Value(s.Uint64() >> 1)
			op.key = w.newKey(p.inserted+inserts, p.gen.client)
			inserts++
		case txnproto.Scan:
			op.length = uint32(w.scanMin + w.scans.Next(s))
		case txnproto.NumOpKinds:
			panic("workloads: no such operation")
		default:
			panic("workloads: unknown operation")
		}
	}
	if p.fresh == 0 {
		p.undoes = w.undo > 0 && s.Float64() < w.undo
		p.rollsBack = w.rollback > 0 && s.Float64() < w.rollback
	}
	return inserts
}

// newKey is the key of a client's n-th insert. The n-th of all clients take the next keys
// together, shuffled each time anew: a client's keys must not follow a pattern that
// placement among the shards has as well, or all of them are on one shard.
//
// If the chooser follows the inserts, all clients share one counter instead, so that they agree on the newest key.
func (w *ycsb) newKey(n, client uint64) txnproto.Key {
	if w.newest != nil {
		return w.newest.issue()
	}
	return txnproto.Key(w.keys + n*w.clients + (client+rng.Hash(newKeys, n)%w.clients)%w.clients)
}

const newKeys = 0x6e6577 // sets the draws apart from others

// drawKeys draws the keys of all operations but the inserts, which keep theirs.
func (p *ycsbProgram) drawKeys() {
	w := p.gen.w
	from := w.mix.classes[p.class].choice
	from.stepper.step(p.gen.client, &p.origin, p.n)
	if from.grower != nil {
		from.grower.SetN(min(p.drawable, rng.MaxKeys))
	}
	s := w.draws.keysOf(&p.gen.streams, p.n, p.fresh)
	if from.byShard.parts != nil {
		from.byShard.draw(s, p.gen.client, p.origin, p.n, len(p.ops), func(i int, in *part, row uint64) { p.ops[i].key = in.row(row) })
		p.homeRows = from.byShard.appendHome(p.homeRows[:0])
		return
	}
	p.homeRows = nil
	for i := range p.ops {
		op := &p.ops[i]
		if op.kind == txnproto.Insert {
			continue
		}
		k, err := w.draws.distinct.Next(from.chooser, s)
		if err != nil {
			panic("workloads: more operations than keys: " + err.Error())
		}
		op.key = txnproto.Key(k)
	}
	if w.hotOp > 0 {
		updateHotRow(p.ops, w.hotOp-1, s)
	}
}

// RequestEnded implements clienthook.EndObserver.
func (p *ycsbProgram) RequestEnded(bool) {
	if newest := p.gen.w.newest; newest != nil {
		newest.acknowledge(p.ops)
	}
}

// Class implements txnproto.Program.
func (p *ycsbProgram) Class() txnproto.ClassID { return p.class }

// Start implements txnproto.Program. A retry with fresh keys is another transaction of its
// class. Where some insert, it keeps its length and what it does to the keys: the rows that
// later programs insert are numbered after those of this one.
func (p *ycsbProgram) Start(attempt int, fresh bool) {
	keysOf := 0
	if fresh && attempt > 1 {
		keysOf = attempt
	}
	if keysOf != p.fresh {
		p.fresh = keysOf
		if !p.gen.w.mix.has(txnproto.Insert) {
			p.drawShape()
		}
		p.drawKeys()
		p.order()
	}
	p.at, p.stage, p.modifying, p.thought = 0, 0, false, false
	p.pacer.start(&p.gen.w.mix.classes[p.class].think, &p.gen.streams, p.n)
}

// Declare implements txnproto.Declarer.
func (p *ycsbProgram) Declare(ops []txnproto.Op) []txnproto.Op {
	ops = slices.Grow(ops, len(p.ops))
	for _, op := range p.ops {
		ops = p.appendOp(ops, op)
	}
	return ops
}

// Pieces implements txnproto.Separable.
func (p *ycsbProgram) Pieces(ops []txnproto.Op) ([]txnproto.Op, bool) {
	if w := p.gen.w; p.undoes || p.rollsBack || w.pausesEachOp(&w.mix.classes[p.class]) || p.reads > 0 && !w.writeThink.IsZero() {
		return nil, false
	}
	return p.Ahead(ops), true
}

// Ahead implements txnproto.Foreteller.
func (p *ycsbProgram) Ahead(ops []txnproto.Op) []txnproto.Op {
	if p.modifying && p.together {
		for _, op := range p.steps[p.from:p.at] {
			if op.kind == txnproto.Modify {
				ops = append(ops, txnproto.Op{Kind: txnproto.Write, Key: op.key})
			}
		}
	}
	for i, op := range p.steps[p.at:] {
		if p.splits(op.kind) {
			if i > 0 || !p.modifying || p.together {
				ops = append(ops, txnproto.Op{Kind: txnproto.ReadForUpdate, Key: op.key})
			}
			op.kind = txnproto.Write
		}
		ops = p.appendOp(ops, op)
	}
	if p.undoes && p.stage < 2 {
		ops = append(ops, txnproto.Op{Kind: txnproto.RollbackTo})
	}
	return ops
}

// Next implements txnproto.Program.
func (p *ycsbProgram) Next(last *txnproto.Result, a *txnproto.Action) txnproto.Step {
	if p.modifying && p.together {
		p.modifying = false
		if p.writeBack(last, a) {
			return txnproto.StepOps
		}
	}
	if p.modifying {
		// last is nil after the pause, which follows only a read that got its row.
		skipped := last != nil && last.Row.Skipped
		if think := &p.gen.w.rmwThink; last != nil && !skipped && !think.IsZero() {
			a.Think = think.At(rng.Hash(p.pacer.key, ^uint64(p.at)))
			return txnproto.StepThink
		}
		p.modifying = false
		p.expand(&a.Op, p.steps[p.at])
		p.at++
		if !skipped {
			a.Op.Kind = txnproto.Write
			return txnproto.StepOp
		}
	}
	const middle = 1 // the savepoint
	switch {
	case p.undoes && p.stage == 0 && p.at == len(p.steps)/2:
		p.stage = 1
		a.Savepoint = middle
		return txnproto.StepSavepoint
	case p.undoes && p.stage == 1 && p.at == len(p.steps):
		p.stage, p.at = 2, len(p.steps)/2
		a.Savepoint = middle
		return txnproto.StepRollbackTo
	case p.at == len(p.steps) && p.rollsBack:
		return txnproto.StepRollback
	case p.at == len(p.steps):
		return txnproto.StepCommit
	case p.at == p.reads && p.thinkOfWrites(a), p.pacer.pause(p.at, a):
		return txnproto.StepThink
	}
	p.expand(&a.Op, p.steps[p.at])
	if p.together && a.Op.Kind != txnproto.Scan {
		p.handOut(a)
		return txnproto.StepOps
	}
	if p.splits(a.Op.Kind) {
		a.Op.Kind, a.Op.Value, p.modifying = txnproto.ReadForUpdate, 0, true
		return txnproto.StepOp
	}
	p.at++
	return txnproto.StepOp
}

// Pipeline implements txnproto.Pipeliner. All operations on single rows can go together, but for
// the writes that follow a read. A class that pauses between operations has no use for it.
func (w *ycsb) Pipeline() { w.together = true }

// handOut hands out the operations from the next one to the savepoint, a scan, the first
// write where all come last, or the end.
func (p *ycsbProgram) handOut(a *txnproto.Action) {
	a.Ops = a.Ops[:0]
	for p.from = p.at; p.at < len(p.steps); p.at++ {
		op := p.steps[p.at]
		if op.kind == txnproto.Scan || p.undoes && p.stage == 0 && p.at == len(p.steps)/2 || p.at == p.reads && p.at > p.from {
			return
		}
		if p.splits(op.kind) {
			op.kind, op.value, p.modifying = txnproto.ReadForUpdate, 0, true
		}
		a.Ops = p.appendOp(a.Ops, op)
	}
}

// writeBack hands out the writes of the rows that have been read to be written, and reports
// whether there are any.
func (p *ycsbProgram) writeBack(last *txnproto.Result, a *txnproto.Action) bool {
	a.Ops = a.Ops[:0]
	for i, op := range p.steps[p.from:p.at] {
		if op.kind == txnproto.Modify && !last.Rows[i].Skipped {
			op.kind = txnproto.Write
			a.Ops = p.appendOp(a.Ops, op)
		}
	}
	return len(a.Ops) > 0
}
