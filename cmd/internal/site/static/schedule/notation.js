// A short reference of the notation. docs/reference/schedules.md is the complete one.

import {h} from '../lib/dom.js'

/** @typedef {[syntax: string, meaning: string][]} Forms */

/** @type {Forms} what the side panel shows, which includes every form that "Inspect a conflict" writes */
export const basicNotation = [
	['x=100;', 'initial value'],
	['r1(x)', 'T1 reads x'],
	['u1(x)', 'T1 reads x for update, in order to write it later'],
	['w1(x)', 'T1 writes x'],
	['w1(x=x+1)', 'T1 adds 1 to x'],
	['b1 c1 a1', 'T1 begins, commits, aborts'],
]

/** @type {Record<string, Forms>} */
export const allNotation = {
	'Schedules': [
		...basicNotation,
		['b1', 'optional: without it, T1 begins at its first operation'],
		['w1(x=5)', 'T1 writes 5 to x'],
		['w1(x=y+5)', 'T1 writes x, using the value of y that it last saw'],
		['r1[a..c]', 'T1 reads the items from a to c'],
		['i1(x=5) d1(x)', 'T1 inserts x, T1 deletes x'],
		['sp1(p) rb1(p)', 'T1 sets the savepoint p, T1 rolls back to it'],
		['u1(x) nowait', 'T1 does not wait for the lock; also skip locked and wait 50ms'],
		['10ms: r1(x)', 'the time at which the operations that follow are submitted'],
		['T1: x := x*2', 'a local computation'],
		['# text', 'a comment'],
	],
	'Other spellings': [
		['R1[x] r₁(x) read1(x)', 'upper case, brackets, subscripts and full words'],
		['T1: R(A), W(A)', 'a named transaction'],
		['T: r(x) U: w(x)', 'transactions that are named by letters'],
		['| T1 | T2 |', 'a table with a column or a row for each transaction, also in Markdown or LaTeX'],
	],
	'Timestamps': [
		['TS(T1)=20 TS(T2)=10', 'the timestamps of the transactions; by default they follow the first operations'],
		['TS(Ti)=i', 'each transaction’s number is its timestamp'],
		['RTS(x)=7 WTS(x)=5', 'the initial timestamps of an item'],
	],
	'Lock exercises': [
		['S1(A) X1(A) unlock1(A)', 'T1 requests a shared or an exclusive lock, and releases it'],
		['u1(A)', 'only in a lock exercise: an unlock after X1(A), or an update lock before it'],
		['IS1(A) IX1(A) SIX1(A)', 'intention locks'],
		['hierarchy: db(f1(a, b), f2);', 'a hierarchy; without lock requests, the locks that each access needs are derived'],
	],
	'Validation exercises': [
		['R1(A,B) V1 W1(A)', 'T1 reads A and B, validates, and writes A'],
		['RS(T1)={A,B} WS(T1)={A}', 'the read and write sets, for an exercise with only start1, V1 and finish1'],
	],
	'SQL sessions': [
		['create table t (…);', 'the statements before the first session are the setup'],
		['A: update t set n = 1;', 'session A sends a statement'],
	],
	'RepCRec tests': [
		['begin(T1) beginRO(T1) end(T1)', 'T1 begins, begins read-only, ends'],
		['R(T1,x4) W(T1,x4,44)', 'T1 reads, T1 writes'],
		['fail(3) recover(3) dump()', 'site 3 fails, recovers; list the committed values'],
	],
}

/** @param {Forms} forms */
export const notationList = forms => h('dl', {class: 'notation'},
	forms.map(([syntax, meaning]) => [h('dt', {}, h('code', {}, syntax)), h('dd', {}, meaning)]),
)
