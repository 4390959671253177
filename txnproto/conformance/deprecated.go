package conformance

// Possible lists the anomalies that each protocol of 0.1 allows. It cannot be derived from
// the registry: the protocols' own tests import this package.
//
// Deprecated: Use the Anomalies field of txnproto.Protocol.
var Possible = map[string][]string{
	"2pl":           nil,
	"2pl-nowait":    nil,
	"2pl-waitdie":   nil,
	"2pl-woundwait": nil,
	"2pl-timeout":   nil,
	"2pl-ordered":   nil,
	"2pl-basic":     {"aborted read"},
	"to":            nil,
	"to-thomas":     nil,
	"to-strict":     nil,
	"mvto":          nil,
	"occ":           nil,
	"occ-parallel":  nil,
	"occ-forward":   nil,
	"occ-version":   {"read skew", "write skew", "phantom"},
	"silo":          nil,
	"tictoc":        nil,
	"rc":            {"read skew", "lost update", "write skew", "phantom"},
	"si":            {"write skew", "phantom"},
	"ssi":           nil,
	"mv2pl":         nil,
	"calvin":        nil,
}
