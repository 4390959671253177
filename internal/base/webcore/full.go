//go:build !webcore

package webcore

// Enabled is true in the core build. It is a constant, so that the linker drops the code that it guards.
const Enabled = false
