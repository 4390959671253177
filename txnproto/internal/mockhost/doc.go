// Package mockhost is the host on which controllers run in tests. Package controltest is its public interface, and has
// the overview.
//
// It is a package of its own because simulate test links it. controltest imports datadriven, which defines global
// flags, such as -rewrite, that a program built on the command may define too.
package mockhost
