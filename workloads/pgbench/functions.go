package pgbench

import (
	"math"
	"slices"
	"strings"

	"interleave/internal/kernel/rng"
	"interleave/workloads/sql"
)

// maxArguments is pgbench's limit.
const maxArguments = 16

// function is one of those that expressions can call.
type function struct {
	least, most int
	apply       func(*evaluation, []sql.Value) sql.Value
}

func floating(f func(float64) float64) function {
	return function{1, 1, func(_ *evaluation, a []sql.Value) sql.Value { return sql.FloatValue(f(double(a[0]))) }}
}

// functions are pgbench's. They return null if an argument is null.
var functions = map[string]function{
	"random": {2, 2, func(v *evaluation, a []sql.Value) sql.Value {
		least, n := between(a)
		return sql.IntValue(least + int64(v.rand.Uint64n(n)))
	}},
	"random_exponential": {3, 3, randomExponential},
	"random_gaussian":    {3, 3, randomGaussian},
	"random_zipfian":     {3, 3, randomZipfian},
	"abs": {1, 1, func(_ *evaluation, a []sql.Value) sql.Value {
		switch {
		case a[0].Kind() == sql.Int:
			return sql.IntValue(max(a[0].Int(), -a[0].Int())) // pgbench does not check for overflow
		case double(a[0]) < 0:
			return sql.FloatValue(-double(a[0]))
		default:
			return a[0]
		}
	}},
	"mod":          {2, 2, func(_ *evaluation, a []sql.Value) sql.Value { return arithmetic("%", a[0], a[1]) }},
	"greatest":     {1, maxArguments, func(_ *evaluation, a []sql.Value) sql.Value { return extreme(a, ">") }},
	"least":        {1, maxArguments, func(_ *evaluation, a []sql.Value) sql.Value { return extreme(a, "<") }},
	"int":          {1, 1, func(_ *evaluation, a []sql.Value) sql.Value { return sql.IntValue(whole(a[0])) }},
	"double":       floating(func(x float64) float64 { return x }),
	"debug":        {1, 1, func(_ *evaluation, a []sql.Value) sql.Value { return a[0] }},
	"sqrt":         floating(math.Sqrt),
	"ln":           floating(logarithm),
	"exp":          floating(exponential),
	"pi":           {0, 0, func(*evaluation, []sql.Value) sql.Value { return sql.FloatValue(math.Pi) }},
	"pow":          {2, 2, power},
	"power":        {2, 2, power},
	"hash":         {1, 2, murmur},
	"hash_murmur2": {1, 2, murmur},
	"hash_fnv1a":   {1, 2, fnv},
	"permute":      {2, 3, permute},
}

func (p *parser) call(name string) expression {
	fn, ok := functions[name]
	if !ok {
		mistakef("function %q is not supported", name)
	}
	var args []expression
	for !p.take(")") {
		if len(args) > 0 {
			p.need(",")
		}
		args = append(args, p.binary(0))
	}
	if len(args) < fn.least || len(args) > fn.most {
		mistakef("unexpected number of arguments: %s has %d", name, len(args))
	}
	if len(args) < fn.most && (name == "permute" || strings.HasPrefix(name, "hash")) {
		args = append(args, p.variable("default_seed"))
	}
	return func(v *evaluation) sql.Value {
		values := make([]sql.Value, len(args))
		for i, a := range args {
			values[i] = a(v)
		}
		if slices.ContainsFunc(values, sql.Value.IsNull) {
			return sql.Value{}
		}
		return fn.apply(v, values)
	}
}

// extreme returns a double if any argument is one.
func extreme(a []sql.Value, op string) sql.Value {
	best := a[0]
	for _, v := range a {
		if !comparison(op, best, v).IsTrue() {
			best = v
		}
	}
	if slices.ContainsFunc(a, isDouble) {
		return sql.FloatValue(double(best))
	}
	return best
}

func positive(x float64) float64 {
	if !(x > 0) {
		mistakef("argument must be greater than zero (not %v)", x)
	}
	return x
}

func power(_ *evaluation, a []sql.Value) sql.Value {
	return sql.FloatValue(raised(double(a[0]), double(a[1])))
}

// between are the bounds of a random number: the least, and how many there are.
func between(a []sql.Value) (least int64, n uint64) {
	least, most := whole(a[0]), whole(a[1])
	if least > most {
		mistakef("empty range given to random: %d to %d", least, most)
	}
	n = uint64(most) - uint64(least) + 1
	if n == 0 || n > math.MaxInt64 {
		mistakef("random range is too large")
	}
	return least, n
}

// unit is a random number above 0 and up to 1.
func unit(s *rng.Stream) float64 { return 1 - s.Float64() }

// at is the number of the range that a share of it below 1 comes to.
func at(least int64, n uint64, share float64) sql.Value {
	return sql.IntValue(least + int64(min(uint64(float64(share*float64(n))), n-1)))
}

// randomExponential makes the lowest numbers the likeliest.
func randomExponential(v *evaluation, a []sql.Value) sql.Value {
	least, n := between(a)
	by := positive(double(a[2]))
	cut := rng.Exp(-by)
	return at(least, n, -rng.Ln(cut+float64((1-cut)*unit(v.rand)))/by)
}

// maxRejections bounds the rejection loops, which then return the mode. The worst valid case,
// random_zipfian(1, 2, 1.001), accepts about one draw in 1,000.
const maxRejections = 100_000

// randomGaussian makes the middle numbers the likeliest. The parameter says how many standard
// deviations there are from the middle to the ends.
func randomGaussian(v *evaluation, a []sql.Value) sql.Value {
	least, n := between(a)
	by := double(a[2])
	if !(by >= 2) {
		mistakef("gaussian parameter must be at least 2 (not %v)", by)
	}
	if math.IsInf(by, 1) {
		mistakef("gaussian parameter must be finite (not %v)", by)
	}
	for range maxRejections {
		if x := rng.Normal(v.rand.Uint64()); x >= -by && x < by {
			return at(least, n, (x+by)/(2*by))
		}
	}
	return at(least, n, 0.5)
}

// randomZipfian draws number k of a range with a probability in proportion to 1/k^s, by the method
// for s above 1 in Devroye, "Non-uniform random variate generation" (1986), p. 550.
func randomZipfian(v *evaluation, a []sql.Value) sql.Value {
	least, n := between(a)
	s := double(a[2])
	if !(s >= 1.001 && s <= 1000) {
		mistakef("zipfian parameter must be in range [1.001, 1000] (not %v)", s)
	}
	if n == 1 {
		return sql.IntValue(least)
	}
	pow := func(x, y float64) float64 { return rng.Exp(float64(y * rng.Ln(x))) }
	b := pow(2, s-1)
	for range maxRejections {
		u, w := unit(v.rand), unit(v.rand)
		x := math.Floor(pow(u, -1/(s-1)))
		if !(x <= float64(n)) {
			continue
		}
		t := pow(1+1/x, s-1)
		if float64(float64(w*x)*(t-1))/(b-1) <= t/b {
			return sql.IntValue(least + int64(x) - 1)
		}
	}
	return sql.IntValue(least)
}
