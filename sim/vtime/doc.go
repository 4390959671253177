// Package vtime runs ordinary goroutine code, with its channels, mutexes and
// timers, in virtual time and with a repeatable outcome.
//
// The code runs in a bubble of testing/synctest: in it the clock of package
// time is virtual and moves only when every goroutine is durably blocked, and
// Settle waits for that state. One goroutine, the driver (the function given to
// Run), pokes the code and looks at what came of it:
//
//	inbox <- message // a stimulus: one message, or one batch to one receiver
//	b.Settle()       // every goroutine has gone as far as it can
//
// # Why the outcome repeats
//
// Within a stimulus goroutines may run in any order: the scheduler can take the
// processor from one of them at any time, and on a busy machine it does. So the
// caller must see to it that the outcome is the same in every order:
//
//   - There is one stimulus at a time, so that no select has two channels ready
//     where it matters which of them is taken.
//   - What the goroutines send is taken up when all have settled, in an order that
//     depends on what it is, and is completed then: a goroutine that ran before
//     another may not have seen what that one did.
//   - Nothing depends on the order of a map.
//
// Shuffle tests it: after it, the goroutines run at the same time.
//
// # What makes it fast
//
// GOMAXPROCS is 1 for the run: goroutines that wake each other in turn gain nothing
// from a second processor, and lose time by moving to it. Garbage is collected
// between stimuli, along with the timers that no goroutine waits for any more.
//
// # The two clocks
//
// The bubble's clock need not follow the simulator's. AdvanceTo moves it there,
// which runs what timers are due. As long as no timer of the code matters it may
// be left behind: each advance is a stimulus and costs as much.
package vtime
