// Package vtime runs ordinary goroutine code, with its channels, mutexes and timers, in virtual
// time and with a deterministic result. The simulator uses it for hashicorp/raft.
//
// The code runs in a bubble of package testing/synctest. In a bubble, the clock of package time is
// virtual, and advances only when every goroutine is durably blocked. One goroutine, the driver,
// executes the function passed to [Run]. It gives the code one input at a time, waits until the
// bubble is quiescent, and then examines the output:
//
//	inbox <- message // one input: a message, or a batch for one receiver
//	b.Settle()       // returns when every other goroutine is blocked
//
// # Determinism
//
// While they process an input, the goroutines may run in any order and on any number of processors.
// The caller must ensure that every order gives the same result:
//
//   - It gives one input at a time, so that no select whose choice matters has two ready channels.
//   - It collects the goroutines' messages only after Settle, and sorts them by content. It also
//     normalizes any field whose value depends on which goroutine ran first.
//   - Nothing depends on the iteration order of a map.
//
// Tests check this with [Bubble.Shuffle], which runs the goroutines in parallel.
//
// # The two clocks
//
// The bubble's clock is separate from the simulator's. [Bubble.AdvanceTo] moves it forward and fires
// the timers that are due. An advance costs as much as an input, so a caller that does not need the
// code's timers can leave the clock at zero.
package vtime
