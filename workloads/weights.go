package workloads

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/param"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// classWeights holds the weight of each class of a benchmark with a fixed set of transactions.
type classWeights []float64

const transactionsName = "transactions"

func transactionsParam(defaultMix, help string) txnproto.Param {
	return txnproto.Param{Name: transactionsName, Kind: txnproto.ParamString, Default: defaultMix, Help: "transaction mix, as comma-separated NAME=WEIGHT pairs" + help}
}

// parseWeights reads the parameter transactions. A class that it omits has the weight 0. example is a valid value.
func parseWeights(text string, classes []string, example string) (classWeights, error) {
	weights := make(classWeights, len(classes))
	seen := make([]bool, len(classes))
	for part := range strings.SplitSeq(text, ",") {
		name, value, _ := strings.Cut(part, "=")
		at := slices.Index(classes, input.Identifier(name, classes))
		x, err := strconv.ParseFloat(strings.TrimSpace(value), 64)
		if at < 0 || err != nil || !(x >= 0 && x <= 1e9) || seen[at] {
			return nil, param.Errorf(transactionsName, "transactions: %q: want %s, each at most once and with a weight, as in %s", part, strings.Join(classes, ", "), example)
		}
		weights[at], seen[at] = x, true
	}
	if weights.sum() == 0 {
		return nil, param.Errorf(transactionsName, "transactions: %q: want at least one weight above 0", text)
	}
	return weights, nil
}

func (w classWeights) sum() (sum float64) {
	for _, x := range w {
		sum += x
	}
	return sum
}

// pick draws a class. It has the signature of FuncWorkload.Class.
func (w classWeights) pick(_ txnproto.ClientID, _ uint64, s *rng.Stream) txnproto.ClassID {
	x := float64(s.Float64() * w.sum())
	upto, last := 0.0, 0
	for i, weight := range w {
		if upto += weight; x < upto {
			return txnproto.ClassID(i)
		} else if weight > 0 {
			last = i
		}
	}
	return txnproto.ClassID(last) // x was rounded up to the sum
}
