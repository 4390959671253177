// Package live answers the page in which the simulator runs: a link goes in, pictures
// and figures come out.
//
//	question (JSON) ─► Page.Answer ─► answer (JSON)
//
// This package is part of the simulator's implementation, and its API is kept for compatibility. To
// serve the web UI, use the command "simulate serve"; to run simulations, use [interleave/sim].
//
// Questions are a comparison of protocols, the two transactions that meet at a place of
// its picture, and a schedule, step by step. Command webworker hands them in from the
// page, in a browser. Command simulate makes and reads the same links.
package live
