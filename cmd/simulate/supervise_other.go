//go:build !linux

package main

// supervise does nothing: resource limits on memory are read on Linux only.
func supervise() {}
