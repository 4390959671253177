//go:build slow

package laws

func init() { *cases = 300 }
