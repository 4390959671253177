// Package external runs a controller in a child process, so that a protocol can be written in any language.
// docs/reference/wire.md specifies the line protocol, and lib has a library and a starter for Python, Java and C++.
//
//	host ── Access, Prepare, Finish ──> controller ── one line ──> child: a library and the user's class
//	     <── Resolve, Kill, After ─────            <── effects, questions and the answer
//
// [Load] executes a file to read its declaration, and registers it as a protocol. Only the command line calls it. A
// worker process gets that declaration through [Inherit], and starts a child when it first needs a controller.
//
// A process has at most one child for each file, which serves all its controllers, because the conformance suite creates
// thousands. Calls are synchronous, and the child sees only virtual time, so a run is as deterministic as the user's code.
//
// The lines travel through pipes or shared memory; see channel.go. code.go decides what is hashed and kept, and trace.go
// records the calls of a replay. The web UI follows edits through reload.go. In a browser, editor.go loads a text, and Pyodide
// takes the place of the process.
//
// A child gets only the variables of environment.go. A file that is graded runs as a copy (submission.go), in a sandbox that also
// shows it the files of its language (runtime.go).
//
// The wire is simpler than txnproto.Host in one respect. A child never ends a wait itself. It names the transactions
// that it waits for, and the controller asks it again when one of them has finished. Wakeups therefore cannot be lost,
// and the three libraries need no queues.
//
// Every failure of a child is a panic with a *userbug.Error. The child is then ended, and the next controller gets a new one.
package external
