package regress

import "interleave/reports/result"

// sameRun reports whether two results have the same events and wrote the same values. Values
// count only if both results have a value digest.
func sameRun(a, b *result.Result) bool {
	return a.Digest == b.Digest && (!valuesComparable(a, b) || a.ValueDigest == b.ValueDigest)
}

func valuesComparable(a, b *result.Result) bool { return a.ValueDigest != "" && b.ValueDigest != "" }
