// Package testbed converts the configuration files of other concurrency control testbeds into settings.
//
//	config.h ─► header (preprocessor) ─► dbx1000.go, deneva.go ─┐
//	                                                            ├─► Config
//	XML ──────► element (tree) ────────► benchbase.go ──────────┘
//
// Each mapping follows the source of the testbed, not its paper or the comments in its configuration (variants.go).
// What the simulator lacks is an error, and so is a near miss of a name that the file lacks. A difference that a published
// configuration of the testbed already has becomes a note, as do a fork's unknown settings, so that those files run.
//
// Configurations contain credentials. Nothing in this package therefore quotes the text of a file, except
// the names of macros and elements, and the values of the settings that it converts.
//
// # Correspondence of names
//
// docs/reference/workloads.md explains the conversions that need care. The main others are these:
//
//	Both headers
//	  SYNTH_TABLE_SIZE, REQ_PER_QUERY, ZIPF_THETA      keys, ops, theta
//	  KEY_ORDER                                        order=by-key
//	  NUM_WH, PERC_PAYMENT                             warehouses, transactions
//	  TS_TWR; PER_ROW_VALID false                      to-thomas; occ-parallel
//	DBx1000
//	  NO_DL                                            2pl-timeout
//	  TIMEOUT, DL_LOOP_DETECT                          lock-timeout, detect-after
//	  ABORT_BUFFER_SIZE                                retry-buffer
//	  WRITE_PERC, SCAN_LEN                             rmw, the length of scans
//	  VIRTUAL_PART_CNT, PART_PER_TXN, PERC_MULTI_PART  shards, txn-shards, remote
//	  LONG_TXN_RATIO, HIGH_PRIO_RATIO                  classes, priority
//	  SYNTHETIC_YCSB, TPCC_FULL                        the workload hot-row, TPC-C's standard mix
//	Deneva
//	  NODE_CNT, PART_CNT                               nodes, shards
//	  LOAD_PER_SERVER, with LOAD_RATE                  rate, 1.8 times that for each client node
//	  NOCC_MODE or NOLOCK                              the protocol none
//	  TXN_WRITE_PERC, TUP_WRITE_PERC                   the weight of the class that writes, its rmw
//	  DATA_PERC, ACCESS_PERC, with SKEW_METHOD HOT     hot-data, hot-ops
//	  WARMUP_TIMER, DONE_TIMER                         warmup; duration is their sum
//	  LOGGING, REPLICA_CNT, NETWORK_DELAY              the log disk, replicas, network
//	BenchBase
//	  isolation                                        the level of postgres or innodb
//	  active_terminals, or else terminals              clients
//	  skewFactor, fieldSize                            theta, a tenth of value-bytes
//	  randomSeed, retries                              seed, max-attempts
//	  weights                                          transactions, or classes for YCSB
//	  warmup, time                                     warmup; duration is their sum
//	  several enabled work elements                    phases, named work-1 and so on by their position
//	  preExecutionWait, postExecutionWait              terminals=standard, or else think
package testbed

import (
	"bytes"
	"io"
	"slices"

	"interleave/internal/base/input"
	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/message"
)

// MaxBytes limits the bytes of a testbed configuration.
const MaxBytes = 1 << 20

// Format is the syntax of a configuration.
type Format uint8

// These are the formats that Detect distinguishes.
const (
	None         Format = iota // not a configuration of a testbed
	Header                     // config.h of DBx1000, Deneva or a fork
	BenchBaseXML               // XML of BenchBase or OLTP-Bench
)

var (
	// A #define is a comment in YAML, so the first line without # decides whether a file is YAML.
	yamlStart = lazyregexp.New(`^(?:[ \t]*(?:#.*)?\n)*[ \t]*(?:[a-z][\w-]*:\s|---|\{|%YAML)`)
	xmlRoot   = lazyregexp.New(`(?im)^[ \t]*<parameters[\s>]`)
	xmlStart  = lazyregexp.New(`(?i)^\s*<|<parameters\b|</(?:url|password|works)>`)
	// The space in "# define the keys" suggests a comment, unless the name is in capitals.
	definition = lazyregexp.New(`(?m)^[ \t]*#(?:(?i:define)[ \t]+\w|[ \t]+define[ \t]+[A-Z_][A-Z0-9_]+\s)`)
)

// detectBytes is the length of the prefix that Detect examines.
const detectBytes = 64 << 10

// Detect returns the format of a file from its beginning.
func Detect(data []byte) Format {
	head := make([]byte, detectBytes)
	n, _ := io.ReadFull(input.NewReader(bytes.NewReader(data)), head) // Read reports a decoding error.
	text := input.Plain(string(head[:n]))
	switch {
	case xmlRoot().MatchString(text):
		return BenchBaseXML
	case yamlStart().MatchString(text):
		return None
	case definition().MatchString(text):
		return Header
	case xmlStart().MatchString(text):
		return BenchBaseXML
	default:
		return None
	}
}

// Config is a converted configuration.
type Config struct {
	Testbed  string // the name of the program that the file configures
	Settings []Setting
	// Variants describes where the testbed's code differs from a paper or a specification, and which parameter
	// makes the simulation follow the code.
	Variants []string
	// Approximations describes where the simulation differs from what the testbed would run.
	Approximations []message.Message
	// Ignored counts the settings of the file that had no effect.
	Ignored int
	// IgnoredNames names them, except for connection details.
	IgnoredNames []string
	// Long reports whether the file asks for so many requests that the run may take minutes to simulate.
	Long bool
	// HasPhases reports whether the settings include phases.
	HasPhases bool
	// ManyClients is the number of clients if it makes the default warm-up of a run with --requests slow, or 0.
	ManyClients int64
}

// Merge adds the remarks of a conversion of the same file for another row. It does not add the settings.
func (c *Config) Merge(other *Config) {
	if c.Testbed == "" {
		c.Testbed, c.Ignored = other.Testbed, other.Ignored
		c.IgnoredNames = slices.Clone(other.IgnoredNames)
	}
	alsoIgnored := slices.Sorted(slices.Values(other.IgnoredNames))
	c.Ignored -= len(c.IgnoredNames)
	c.IgnoredNames = slices.DeleteFunc(c.IgnoredNames, func(name string) bool {
		_, ignored := slices.BinarySearch(alsoIgnored, name)
		return !ignored
	})
	c.Ignored += len(c.IgnoredNames)
	for _, text := range other.Variants {
		if !slices.Contains(c.Variants, text) {
			c.Variants = append(c.Variants, text)
		}
	}
	for _, m := range other.Approximations {
		c.approximatef("%v", m)
	}
	c.Long, c.ManyClients = c.Long || other.Long, max(c.ManyClients, other.ManyClients)
	c.HasPhases = c.HasPhases || other.HasPhases
}

// Setting is a value for one setting of a spec.
type Setting struct {
	Key   string // a setting's name, param.PROTOCOL.NAME or workload-param.NAME
	Value string
}

// Overrides holds the settings that take precedence over the file, by Setting.Key. They also select the parts
// of the file that apply: with the workload tpcc, for example, a header's TPC-C macros are read. A number
// replaces the macro that it corresponds to, so that the values derived from that macro follow it. A key without
// values is a setting that the user has only restated, which affects nothing but the notes. A sweep is converted for
// each of its rows, so only the seed has several values.
type Overrides map[string][]string

// Origin describes the configuration of a testbed from which a spec was read.
type Origin struct {
	// Summary is the note that names the testbed and counts the ignored settings. It is one of the spec's notes.
	Summary string
	// Long reports that the file determines the length of the runs, and that they take long to simulate.
	Long bool
}
