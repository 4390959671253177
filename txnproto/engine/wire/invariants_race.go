//go:build race

package wire

// checkInvariants enables checks that are too slow for ordinary runs.
const checkInvariants = true
