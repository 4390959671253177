package percentile

import (
	"cmp"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"math"
	"math/bits"
	"slices"
	"time"
)

// The buckets are those of an HdrHistogram with three significant digits: one for each value below 2,048, and 1,024
// for each further power of two.
const (
	bucketBits = 10
	numBuckets = (64 - bucketBits) << bucketBits // enough for every int64
)

// MaxLatency is the largest latency that a run records. Longer latencies are clamped to it.
const MaxLatency = int64(1000 * time.Hour)

// A Histogram counts values that are not negative. It lists the buckets that are not empty, in ascending order.
type Histogram []Bucket

// A Bucket counts the values in a range that is narrower than 0.1% of them.
type Bucket struct {
	index int
	Count uint64
}

// Max returns the largest value that belongs to the bucket.
func (b Bucket) Max() int64 {
	shift := max(b.index>>bucketBits-1, 0)
	return int64(b.index-shift<<bucketBits)<<shift | (1<<shift - 1)
}

// Of returns the histogram of the given values.
func Of(values ...int64) Histogram {
	buckets := make([]Bucket, len(values))
	for i, v := range values {
		shift := max(bits.Len64(uint64(v))-bucketBits-1, 0)
		buckets[i] = Bucket{shift<<bucketBits + int(v>>shift), 1}
	}
	return combine(buckets)
}

// OfCounts returns the histogram that has the given count in each bucket.
func OfCounts(counts []int64) (h Histogram) {
	for i, n := range counts {
		if n > 0 {
			h = append(h, Bucket{i, uint64(n)})
		}
	}
	return h
}

// Merge returns the histogram of the values of all the given ones. It loses no precision.
func Merge(all ...Histogram) Histogram { return combine(slices.Concat(all...)) }

// combine sorts buckets, and adds up those of the same range, in place.
func combine(buckets []Bucket) Histogram {
	slices.SortFunc(buckets, func(a, b Bucket) int { return cmp.Compare(a.index, b.index) })
	h := buckets[:0]
	for _, b := range buckets {
		if last := len(h) - 1; last >= 0 && h[last].index == b.index {
			h[last].Count += b.Count
		} else {
			h = append(h, b)
		}
	}
	return h
}

// Count returns the number of values.
func (h Histogram) Count() (n uint64) {
	for _, b := range h {
		n += b.Count
	}
	return n
}

// Mean returns the mean of the values, to the precision of the buckets, or 0 if there are none.
func (h Histogram) Mean() float64 {
	var sum float64
	for _, b := range h {
		sum += float64(float64(b.Count) * float64(b.Max()))
	}
	return sum / float64(max(h.Count(), 1))
}

// At returns the upper end of the bucket that has the p-th percentile, or 0 if the histogram is empty.
func (h Histogram) At(p float64) int64 {
	rank := Rank(p, h.Count())
	for _, b := range h {
		if rank <= b.Count {
			return b.Max()
		}
		rank -= b.Count
	}
	return 0
}

// Encode returns the form that results store: base64 of signed varints, in which a positive number is the count of
// the next bucket, and a negative one skips so many buckets. HdrHistogram's own encoding adds zlib, whose output may
// change with the version of Go.
func (h Histogram) Encode() string {
	data, next := make([]byte, 0, 2*len(h)), 0
	for _, b := range h {
		if b.index > next {
			data = binary.AppendVarint(data, int64(next-b.index))
		}
		data = binary.AppendVarint(data, int64(b.Count))
		next = b.index + 1
	}
	return base64.StdEncoding.EncodeToString(data)
}

// Decode reads what Encode wrote.
func Decode(text string) (h Histogram, _ error) {
	data, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return nil, errors.New("it is not base64")
	}
	var next, total int64
	for len(data) > 0 {
		n, size := binary.Varint(data)
		switch {
		case size <= 0, n == 0, n > math.MaxInt64-total:
			return nil, errors.New("it has an invalid count")
		case next >= numBuckets, n <= -numBuckets:
			return nil, errors.New("it has a bucket beyond the longest possible time")
		case n < 0:
			next -= n
		default:
			h = append(h, Bucket{int(next), uint64(n)})
			total += n
			next++
		}
		data = data[size:]
	}
	return h, nil
}
