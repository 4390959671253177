//go:build !long

package suite

const isFull = false
