package main

import (
	"time"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/txnproto/engine/wire"
)

// The figures that claims are about.
var (
	throughput = figure{"throughput, txn/s", func(r *reports.Result) float64 { return r.Throughput }}
	aborts     = figure{"aborts per commit", func(r *reports.Result) float64 { return r.AbortsPerCommit }}
	waits      = figure{"lock waits per commit", func(r *reports.Result) float64 { return float64(r.LockWaits) / float64(r.Committed) }}
	deadlocks  = figure{"deadlocks per run", func(r *reports.Result) float64 { return float64(r.Deadlocks) }}

	readerAborts  = figure{"reader aborts per run", func(r *reports.Result) float64 { return float64(readers(r).Aborted) }}
	readerWaits   = figure{"mean reader wait, ms", func(r *reports.Result) float64 { return readerPart(r, wire.PartLockWait) }}
	readerLatency = figure{"mean reader latency, ms", func(r *reports.Result) float64 { return milliseconds(readers(r).Latency.MeanNS) }}
)

func milliseconds(ns int64) float64 { return time.Duration(ns).Seconds() * 1000 }

func p99Of(class string) figure {
	return figure{class + " p99 latency, ms", func(r *reports.Result) float64 { return milliseconds(classNamed(r, class).Latency.P99NS) }}
}

func abortsOf(class string) figure {
	return figure{class + " aborts per commit", func(r *reports.Result) float64 {
		c := classNamed(r, class)
		return float64(c.Aborted) / float64(c.Committed)
	}}
}

func readers(r *reports.Result) *result.Class { return classNamed(r, "reader") }

func classNamed(r *reports.Result, name string) *result.Class {
	if k := r.Class(name); k != nil {
		return k
	}
	panic("validity: the claim's runs have no class " + name)
}

func readerPart(r *reports.Result, p wire.Part) float64 {
	c := readers(r)
	return milliseconds(int64(c.Breakdown[p])) / float64(c.Committed)
}
