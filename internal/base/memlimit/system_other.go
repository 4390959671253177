//go:build !linux && !darwin && !windows

package memlimit

func system() Limit { return unlimited }
