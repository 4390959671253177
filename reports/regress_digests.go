package reports

// sameRun reports whether two results have the same events and wrote the same values. Values
// count only if both results have a value digest.
func sameRun(a, b *Result) bool {
	return a.Digest == b.Digest && (!valuesComparable(a, b) || a.ValueDigest == b.ValueDigest)
}

func valuesComparable(a, b *Result) bool { return a.ValueDigest != "" && b.ValueDigest != "" }
