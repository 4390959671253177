package sim

import (
	"interleave/sim/spec"
	"interleave/sim/stepwise"
	"interleave/txnproto/schedule"
)

// Spec is the 0.1 name of [spec.Spec].
//
// Deprecated: Use [spec.Spec].
type Spec = spec.Spec

// Field is the 0.1 name of [spec.Field].
//
// Deprecated: Use [spec.Field].
type Field = spec.Field

// FieldKind is the 0.1 name of [spec.FieldKind].
//
// Deprecated: Use [spec.FieldKind].
type FieldKind = spec.FieldKind

// UnknownField is the 0.1 name of [spec.UnknownField].
//
// Deprecated: Use [spec.UnknownField].
type UnknownField = spec.UnknownField

// RunSpec is the 0.1 name of [spec.Run].
//
// Deprecated: Use [spec.Run].
type RunSpec = spec.Run

// Field kinds and other constants of specs.
//
// Deprecated: Use the same names in package spec.
const (
	KindWhole    = spec.KindWhole
	KindNumber   = spec.KindNumber
	KindBool     = spec.KindBool
	KindChoice   = spec.KindChoice
	KindText     = spec.KindText
	KindDuration = spec.KindDuration
	KindDist     = spec.KindDist
	KindBytes    = spec.KindBytes
	KindMap      = spec.KindMap
	MaxSpecBytes = spec.MaxSpecBytes
	Unset        = spec.Unset
)

// NewSpec is the 0.1 name of [spec.New].
//
// Deprecated: Use [spec.New].
func NewSpec() *Spec { return spec.New() }

// DefaultRun is the 0.1 name of [spec.DefaultRun].
//
// Deprecated: Use [spec.DefaultRun].
func DefaultRun(protocol string) (RunSpec, error) { return spec.DefaultRun(protocol) }

// Fields is the 0.1 name of [spec.Fields].
//
// Deprecated: Use [spec.Fields].
func Fields() []Field { return spec.Fields() }

// RunSettings is the 0.1 name of [spec.RunSettings].
//
// Deprecated: Use [spec.RunSettings].
func RunSettings() []string { return spec.RunSettings() }

// Schema is the 0.1 name of [spec.Schema].
//
// Deprecated: Use [spec.Schema].
func Schema() []byte { return spec.Schema() }

// ScheduleOptions is the 0.1 name of [stepwise.Options].
//
// Deprecated: Use [stepwise.Options].
type ScheduleOptions = stepwise.Options

// ScheduleRun is the 0.1 name of [stepwise.Result].
//
// Deprecated: Use [stepwise.Result].
type ScheduleRun = stepwise.Result

// RunStep is the 0.1 name of [stepwise.Step].
//
// Deprecated: Use [stepwise.Step].
type RunStep = stepwise.Step

// RunTxn is the 0.1 name of [stepwise.Txn].
//
// Deprecated: Use [stepwise.Txn].
type RunTxn = stepwise.Txn

// ItemRead is the 0.1 name of [stepwise.ItemRead].
//
// Deprecated: Use [stepwise.ItemRead].
type ItemRead = stepwise.ItemRead

// StepEvent is the 0.1 name of [stepwise.StepEvent].
//
// Deprecated: Use [stepwise.StepEvent].
type StepEvent = stepwise.StepEvent

// ScheduleStep is the 0.1 name of [stepwise.StepTime].
//
// Deprecated: Use [stepwise.StepTime].
const ScheduleStep = stepwise.StepTime

// The events of an executed schedule.
//
// Deprecated: Use the same names in package stepwise.
const (
	StepBegun      = stepwise.StepBegun
	StepGranted    = stepwise.StepGranted
	StepWaits      = stepwise.StepWaits
	StepCommitted  = stepwise.StepCommitted
	StepRolledBack = stepwise.StepRolledBack
	StepAborted    = stepwise.StepAborted
	StepMarked     = stepwise.StepMarked
	StepPlaced     = stepwise.StepPlaced
)

// RunSchedule is the 0.1 name of [stepwise.Run].
//
// Deprecated: Use [stepwise.Run].
func RunSchedule(protocol string, param map[string]string, s *schedule.Schedule, opt ScheduleOptions) (*ScheduleRun, error) {
	return stepwise.Run(protocol, param, s, opt)
}

// SummaryTable is the 0.1 name of [stepwise.Table].
//
// Deprecated: Use [stepwise.Table].
func SummaryTable(runs []*ScheduleRun) string { return stepwise.Table(runs) }
