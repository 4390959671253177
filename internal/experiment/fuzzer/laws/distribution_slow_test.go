//go:build slow

package laws

func init() { recomputedRuns = 100 }
