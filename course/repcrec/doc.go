// Package repcrec runs the test files of RepCRec (Replicated Concurrency Control and Recovery), the
// project of NYU's Advanced Database Systems course. docs/reference/schedules.md states the rules, and the
// choices made where the assignment is silent.
//
//	text ── Parse ──▶ File ── Run ──▶ []*Result
//	                           │
//	                        manager ──▶ database (sites, copies, locks)
//	                           │
//	                           └── commits ──▶ txnproto/history
//
// It is a model of its own and not a protocol of the engine, which replicates shards by consensus.
// The assignment replicates by available copies, loses a site's locks when the site fails, and
// validates SSI with the whole serialization graph. The model is not trusted: the history checker
// judges the committed transactions of every run.
//
// # Test files
//
// Case and spacing are free, dump needs no parentheses, and instructions on one line run from left to right.
//
//   - Comments are /* */, or start with //, #, -- or %. Text after -> or a dash is one too, unless it is an instruction.
//   - After === or ---, expected output is skipped up to the next line of instructions.
//   - Other lines of prose are skipped with a note. So are instructions of a transaction that has not begun or has
//     committed, and writes of a read-only one.
//   - A heading such as "// Test 2" starts a new test, with a note, unless it repeats a number or continues a
//     transaction. Beginning a transaction again below a heading or --- always starts one.
//   - Instructions without transactions above the first heading belong to the first test.
package repcrec
