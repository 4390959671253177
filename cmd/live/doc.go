// Package live reads and writes the links of the web UI, and grades the exercises in them. The command line and the web
// UI both use it, so a link means the same runs in both.
//
// This package is part of the simulator's implementation, and its API is kept for compatibility. To
// serve the web UI, use the command "simulate serve"; to run simulations, use [interleave/sim].
//
// [Page] and [StepThrough] answer the questions of the web UI of version 0.5, which today's no longer asks.
package live
