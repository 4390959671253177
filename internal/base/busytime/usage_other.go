//go:build !linux

package busytime

func usageOf(int) usage { return usage{} }
