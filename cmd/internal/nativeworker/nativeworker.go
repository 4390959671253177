// Package nativeworker executes the web UI's calls in worker processes of this executable, instead of in WebAssembly.
//
//	page ◄─ WebSocket ─► Host, in simulate serve ◄─ pipes ─► Work, in a worker process
//
// One connection is one worker, which lives exactly as long as it does. The page sends one request of package webapi at
// a time, and receives the messages that a web worker would post. It cancels a call by closing the connection, as the
// browser does when a tab is closed.
//
// Anyone can send the user a link or a spec, so a request is not trusted even if it comes from the local page:
//
//   - Only a page that the server's user has loaded from it, on this machine, gets a worker; see Owner and Host.
//   - The server does not interpret requests. The worker does, after process.Confine has taken away its access to files,
//     sockets and programs. Only a worker that tests a loaded file keeps that access, and it accepts no settings.
//   - The number of workers, the memory of each and the size of a request are limited.
package nativeworker

// Flag is the flag of the worker command that must make it call Work.
const Flag = "web"

// TestsFlag is the flag that must make it call WorkUnconfined, with the methods of package webprotocol. A page asks for such a
// worker with the query "tests".
const TestsFlag = "web-tests"

// A message is a WorkerMessage of static/lib/simulator.js in package site.
type message struct {
	Kind     kind    `json:"kind"`
	Fraction float64 `json:"fraction"`         // of progress
	JSON     string  `json:"json,omitempty"`   // of a response
	Reason   string  `json:"reason,omitempty"` // of a failure
}

type kind string

const (
	ready    kind = "ready"
	progress kind = "progress"
	response kind = "response"
	failure  kind = "failure" // The worker has ended, or could not start.
)
