package rng

// The request distributions of YCSB's CoreWorkload that no other chooser provides.

// YCSB's ScrambledZipfianGenerator draws from a fixed Zipf distribution, whatever the number
// of keys.
const (
	ycsbItems = 1e10 + 1
	ycsbTheta = 0.99
	ycsbZeta  = 26.46902820178302 // sum of k^-theta over the items
)

// hashedZipf is requestdistribution=zipfian: a Zipf draw from 10^10 items, hashed onto the
// keys. The long tail spreads almost evenly, so the hottest key gets 3.8% of the draws plus
// its share of the tail.
//
// Hash collisions leave no cheap way to order the keys by probability, so ranks are keys.
// Distinct can do without that order here, because no small set of keys dominates.
type hashedZipf struct {
	n     uint64
	head  float64 // probability of items 0 and 1
	slope float64 // of (item/items)^(1-theta) over the remaining probability
}

func newHashedZipf(n uint64) *hashedZipf {
	head := (1 + pow(2, -ycsbTheta)) / ycsbZeta
	return &hashedZipf{n: n, head: head, slope: (1 - pow(2/ycsbItems, 1-ycsbTheta)) / (1 - head)}
}

func pow(x, y float64) float64 { return exp(float64(y * ln(x))) }

// item inverts the distribution function at u. Like YCSB, it is exact for two items and
// approximates the rest by a continuous power law, which makes the third item a fifth more
// likely than under Zipf.
func (c *hashedZipf) item(u float64) uint64 {
	switch {
	case u < 1/ycsbZeta:
		return 0
	case u < c.head:
		return 1
	}
	return uint64(float64(ycsbItems * pow(1-float64(c.slope*(1-u)), 1/(1-ycsbTheta))))
}

// ycsbHash is the magnitude of the signed 64-bit FNV-1a hash of x's little-endian bytes.
func ycsbHash(x uint64) uint64 {
	h := uint64(14695981039346656037)
	for shift := 0; shift < 64; shift += 8 {
		h = (h ^ x>>shift&0xff) * 1099511628211
	}
	return min(h, -h)
}

// N implements Chooser.
func (c *hashedZipf) N() uint64 { return c.n }

// Next implements Chooser.
func (c *hashedZipf) Next(s *Stream) uint64 { return c.RankFrom(s, 0) }

// RankFrom implements Chooser. It falls back to a uniform draw when the ranks from least on
// are too few to be hit.
func (c *hashedZipf) RankFrom(s *Stream, least uint64) uint64 {
	for range maxRejections {
		// CoreWorkload hashes onto n+1 keys and rejects the one that does not exist.
		if k := ycsbHash(c.item(s.Float64())) % (c.n + 1); k >= least && k < c.n {
			return k
		}
	}
	return least + s.Uint64n(c.n-least)
}

// Key implements Chooser.
func (c *hashedZipf) Key(rank uint64) uint64 { return rank }

// latestGeometric is requestdistribution=exponential: Geometric, counted back from the newest
// key. The initial number of keys fixes the rate.
type latestGeometric struct{ Geometric }

// SetN implements Grower.
func (c *latestGeometric) SetN(n uint64) {
	mustKeys(n)
	c.n, c.below = n, expm1(-float64(c.rate*float64(n)))
}

// Next implements Chooser.
func (c *latestGeometric) Next(s *Stream) uint64 { return c.Key(c.Geometric.Next(s)) }

// Key implements Chooser.
func (c *latestGeometric) Key(rank uint64) uint64 { return c.n - 1 - rank }

// sequential is requestdistribution=sequential. Draws change no chooser, so the consumer keeps
// the counter and passes it to Step. Distinct then yields consecutive keys.
type sequential struct{ n, first uint64 }

// Step implements Stepper.
func (c *sequential) Step(step uint64) { c.first = step % c.n }

// N implements Chooser.
func (c *sequential) N() uint64 { return c.n }

// Next implements Chooser.
func (c *sequential) Next(*Stream) uint64 { return c.first }

// RankFrom implements Chooser.
func (c *sequential) RankFrom(_ *Stream, least uint64) uint64 { return least }

// Key implements Chooser.
func (c *sequential) Key(rank uint64) uint64 { return (c.first + rank) % c.n }
