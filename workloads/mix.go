package workloads

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"interleave/internal/base/input"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// A mix is a set of transaction classes; a class says how long its transactions
// are, in what shares their operations are of each kind, and how long these take.

// shareKinds are the kinds of operation that have a share, in the order in which
// shares are written and accumulated. The parameter of a share has the name of
// its kind.
var shareKinds = []txnproto.OpKind{
	txnproto.Read, txnproto.ReadForUpdate, txnproto.Write, txnproto.Modify,
	txnproto.Insert, txnproto.Delete, txnproto.Scan,
}

var shareHelp = map[txnproto.OpKind]string{
	txnproto.Read:          "read a row; if unset, the remainder",
	txnproto.ReadForUpdate: "read a row for update",
	txnproto.Write:         "overwrite a row without reading it (blind write)",
	txnproto.Modify:        "read and then write a row (read-modify-write)",
	txnproto.Insert:        "insert a row",
	txnproto.Delete:        "delete a row",
	txnproto.Scan:          "scan a key range",
}

// shares are the shares of the operations by kind. They sum to 1.
type shares [txnproto.NumOpKinds]float64

// class is one transaction class.
type class struct {
	name           string
	opsMin, opsMax int
	shares         shares
	think          rng.Dist  // between operations
	ownThink       bool      // the class sets think itself
	cpu            *rng.Dist // of an operation; nil: the run's
	keys           uint64    // it draws only the keys below this; 0: all
	theta          *float64  // nil: the run's distribution
	choice         *keyChoice
	// upto[i] is the share of shareKinds[0..i] in the words of a stream; a word
	// belongs to the first kind whose upto is above it.
	upto [txnproto.NumOpKinds]uint64
	// sequence, if set, has the kind of each operation, which is then not drawn from the shares.
	sequence []txnproto.OpKind
}

// mix is the classes with their weights.
type mix struct {
	classes []class
	weights []float64
	upto    []float64 // cumulative weights; the last is the sum
}

// coreMixes are the core workloads of YCSB (Cooper et al., "Benchmarking cloud
// serving systems with YCSB", SoCC 2010) by letter: what they share out, and
// the distribution of requests they are defined with. Half of f's operations read a record,
// modify it and write it back, so f goes to the database three times where a goes twice.
var coreMixes = map[string]struct {
	shares       string
	distribution string
}{
	"a": {"read=0.5,update=0.5", "ycsb-zipfian"},
	"b": {"read=0.95,update=0.05", "ycsb-zipfian"},
	"c": {"read=1", "ycsb-zipfian"},
	"d": {"read=0.95,insert=0.05", "latest"},
	"e": {"scan=0.95,insert=0.05", "ycsb-zipfian"},
	"f": {"read=0.5,rmw=0.5", "ycsb-zipfian"},
}

// newShares completes the given shares: a share not given is 0, but the reads'
// is what the others leave.
func newShares(given map[string]string) (shares, error) {
	var out shares
	sum := 0.0
	for _, k := range shareKinds {
		text, ok := given[k.String()]
		if !ok {
			continue
		}
		x, err := parseShare(k.String(), text)
		if err != nil {
			return out, err
		}
		out[k] = x
		sum += x
	}
	const rounding = 1e-9
	if _, ok := given[txnproto.Read.String()]; !ok && sum <= 1 {
		out[txnproto.Read] = 1 - sum
		sum = 1
	}
	if math.Abs(sum-1) > rounding {
		return out, clashf(givenNames(given), "the operation fractions (%s) sum to %.9g: want 1", out, sum)
	}
	return out, nil
}

// givenNames returns the names of the shares that are given, in the order of shareKinds.
func givenNames(given map[string]string) []string {
	return slices.DeleteFunc(shareNames(), func(name string) bool { _, ok := given[name]; return !ok })
}

// String lists the shares that are not 0.
func (s shares) String() string {
	var parts []string
	for _, k := range shareKinds {
		if s[k] > 0 {
			parts = append(parts, k.String()+"="+strconv.FormatFloat(s[k], 'g', 6, 64))
		}
	}
	return strings.Join(parts, ",")
}

func (c *class) setShares(s shares) {
	c.shares = s
	sum := 0.0
	last := 0
	for i, k := range shareKinds {
		sum += s[k]
		if s[k] > 0 {
			last = i
		}
		c.upto[i] = words(sum)
	}
	for i := last; i < len(c.upto); i++ { // rounding must not leave a gap at the end
		c.upto[i] = math.MaxUint64
	}
}

// words returns the number of 64-bit words that make the share x of them all.
func words(x float64) uint64 {
	if x >= 1 {
		return math.MaxUint64
	}
	return uint64(float64(x * (1 << 64)))
}

// kind returns the kind of operation that the random word u stands for.
func (c *class) kind(u uint64) txnproto.OpKind {
	for i, upto := range c.upto {
		if u < upto {
			return shareKinds[i]
		}
	}
	return c.kind(u - 1) // the one word that no share has: MaxUint64
}

// length draws the number of operations of a transaction.
func (c *class) length(s *rng.Stream) int {
	if c.opsMin == c.opsMax {
		return c.opsMin
	}
	return c.opsMin + int(s.Uint64n(uint64(c.opsMax-c.opsMin+1)))
}

// parseClasses reads classes as written in a spec, each NAME:WEIGHT:SETTINGS and
// separated by semicolons, where the settings are ops (a number or MIN-MAX),
// shares of operations, keys, theta, and the distributions op-think and cpu-op:
//
//	short:9:ops=4,read=0.5,update=0.5; long:1:ops=40,read=1,op-think=uniform:1ms,2ms
//
// What a class does not set it has from base; with one share set, those not set
// are as in newShares.
func parseClasses(text string, base class) (mix, error) {
	var m mix
	for part := range strings.SplitSeq(strings.TrimRight(text, "; \n"), ";") {
		if err := m.parseClass(strings.TrimSpace(part), base); err != nil {
			return m, fmt.Errorf("classes: %w", err)
		}
	}
	return m, nil
}

// ClassForm is how a transaction class is written, for errors.
const ClassForm = "NAME:WEIGHT:ops=N,read=SHARE,…; such as short:9:ops=4; long:1:ops=40,read=1"

func (m *mix) parseClass(text string, base class) error {
	fields := strings.SplitN(text, ":", 3)
	name := strings.TrimSpace(fields[0])
	if name == "" || len(fields) < 2 {
		return fmt.Errorf("%q: want %s", text, ClassForm)
	}
	if strings.ContainsFunc(name, func(r rune) bool { return !unicode.IsPrint(r) }) {
		return fmt.Errorf("name %q: want printable characters", name)
	}
	for i := range m.classes {
		if m.classes[i].name == name {
			return fmt.Errorf("%q is defined twice", name)
		}
	}
	if len(m.classes) == maxClasses {
		return fmt.Errorf("%q: too many classes: want at most %d", name, maxClasses)
	}
	weight, err := strconv.ParseFloat(strings.TrimSpace(fields[1]), 64)
	if err != nil || !(weight > 0 && weight <= 1e9) {
		return fmt.Errorf("%s: weight %q: want a number above 0, up to 1e9, in %s", name, fields[1], ClassForm)
	}
	c := base
	c.name = name
	if len(fields) == 3 {
		if c, err = parseSettings(fields[2], c); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	m.add(c, weight)
	return nil
}

// maxClasses limits the classes in --classes. More would make no readable report.
const maxClasses = 32

func (m *mix) add(c class, weight float64) {
	sum := weight
	if n := len(m.upto); n > 0 {
		sum += m.upto[n-1]
	}
	m.classes = append(m.classes, c)
	m.weights = append(m.weights, weight)
	m.upto = append(m.upto, sum)
}

const cpuOpName = "cpu-op"

func parseSettings(text string, c class) (class, error) {
	given := map[string]string{} // the shares
	var seen []string
	for _, setting := range splitSettings(text) {
		name, value, ok := strings.Cut(setting, "=")
		if !ok {
			return c, fmt.Errorf("%q: want %s", setting, ClassForm)
		}
		if name = settingName(name); slices.Contains(seen, name) {
			return c, fmt.Errorf("%s is set twice", name)
		}
		seen = append(seen, name)
		var err error
		switch {
		case name == "ops":
			c.opsMin, c.opsMax, err = parseOps(value)
		case name == "keys":
			c.keys, err = parseClassKeys(value)
		case name == "theta":
			c.theta, err = parseClassTheta(value)
		case name == opThinkName:
			c.ownThink = true
			c.think, err = parseTime(name, value)
		case name == cpuOpName:
			c.cpu = new(rng.Dist)
			*c.cpu, err = parseTime(name, value)
		case isShare(name):
			given[name] = value
		default:
			err = fmt.Errorf("unknown setting %q: want one of ops, %s, keys, theta, %s, %s", name, strings.Join(shareNames(), ", "), opThinkName, cpuOpName)
		}
		if err != nil {
			return c, err
		}
	}
	if len(given) == 0 {
		return c, nil
	}
	s, err := newShares(given)
	c.setShares(s)
	return c, err
}

func settingName(text string) string { return strings.ToLower(strings.TrimSpace(text)) }

// splitSettings splits at commas, except those within a distribution such as uniform:1ms,2ms.
func splitSettings(text string) []string {
	var settings []string
	inTime := false
	for part := range strings.SplitSeq(text, ",") {
		name, _, named := strings.Cut(part, "=")
		if inTime && !named {
			settings[len(settings)-1] += "," + part
			continue
		}
		name = settingName(name)
		settings, inTime = append(settings, part), name == opThinkName || name == cpuOpName
	}
	return settings
}

// parseOps reads a number of operations, or the least and the greatest: 4-8.
func parseOps(text string) (least, most int, err error) {
	a, b, ranged := strings.Cut(strings.TrimSpace(input.Plain(text)), "-")
	if !ranged {
		b = a
	}
	least, errA := strconv.Atoi(input.Number(a))
	most, errB := strconv.Atoi(input.Number(b))
	if errA != nil || errB != nil || least < 1 || most > maxOps || least > most {
		return 0, 0, fmt.Errorf("ops is %q: want an integer from 1 to %d, or a range such as 4-8", text, maxOps)
	}
	return least, most, nil
}

func shareNames() []string {
	names := make([]string, len(shareKinds))
	for i, k := range shareKinds {
		names[i] = k.String()
	}
	return names
}

func isShare(name string) bool {
	for _, k := range shareKinds {
		if k.String() == name {
			return true
		}
	}
	return false
}

// pick draws a class.
func (m *mix) pick(s *rng.Stream) txnproto.ClassID {
	last := len(m.upto) - 1
	if last == 0 {
		return 0
	}
	x := float64(s.Float64() * m.upto[last])
	for i, upto := range m.upto {
		if x < upto {
			return txnproto.ClassID(i)
		}
	}
	return txnproto.ClassID(last)
}

// has reports whether some class has operations of kind k.
func (m *mix) has(k txnproto.OpKind) bool {
	for i := range m.classes {
		if m.classes[i].shares[k] > 0 {
			return true
		}
	}
	return false
}

// opsMax is the length of the longest transaction of any class.
func (m *mix) opsMax() int {
	most := 0
	for i := range m.classes {
		most = max(most, m.classes[i].opsMax)
	}
	return most
}

// singleOpShare returns the share of the transactions that have one operation.
func (m *mix) singleOpShare() float64 {
	var single, sum float64
	for i := range m.classes {
		if c := &m.classes[i]; c.opsMin == 1 {
			single += (m.upto[i] - sum) / float64(c.opsMax)
		}
		sum = m.upto[i]
	}
	return single / sum
}
