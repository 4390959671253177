// Package recording passes the transactions of a run to the isolation checker. The checker's package,
// txnproto/history, has its own types and imports no other part of the simulator, so that it is
// independent of the code that it checks. This package converts between the two sets of types.
package recording
