// The editor's controls, and the keys that Python needs.

import {h} from '../lib/dom.js'

/** @import {Draft} from './draft.js' */

/**
 * A control that reads a text file of the user's.
 * @param {string} label
 * @param {string} accept
 * @param {(text: string) => void} onOpen
 */
export const fileOpener = (label, accept, onOpen) => h('label', {class: 'link'}, label, h('input', {
	type: 'file', class: 'visually-hidden', accept,
	async onchange(/** @type {{target: HTMLInputElement}} */ {target}) {
		const text = await target.files?.[0]?.text()
		target.value = ''
		if (text) onOpen(text)
	},
}))

const indent = '    '

/** After Escape, Tab leaves the editor, as it must for a user without a mouse. */
let tabLeaves = false

/**
 * Replaces the selection. Unlike setRangeText, this keeps the history for undo.
 * @param {string} text
 */
const type = text => document.execCommand(text ? 'insertText' : 'delete', false, text)

/**
 * @param {KeyboardEvent & {target: HTMLTextAreaElement}} event
 * @returns {boolean} whether it has handled the key
 */
function handleKey({key, shiftKey, ctrlKey, metaKey, altKey, isComposing, target}) {
	const {value, selectionStart: from, selectionEnd: to} = target
	const lineStart = value.slice(0, from).lastIndexOf('\n') + 1, before = value.slice(lineStart, from)
	const leaves = tabLeaves
	tabLeaves = key === 'Escape' || key === 'Shift' && leaves
	if (ctrlKey || metaKey || altKey || isComposing || target.readOnly) return false
	if (key === 'Enter') return type(`\n${/^[ \t]*/.exec(before)?.[0]}${/:\s*$/.test(before) ? indent : ''}`)
	if (key === 'Backspace' && from === to && /^( {4})+$/.test(before)) {
		target.setSelectionRange(from - indent.length, to)
		return type('')
	}
	if (key !== 'Tab' || leaves) return false
	if (from === to && !shiftKey) return type(indent.slice(before.length % indent.length))
	const lineEnd = `${value}\n`.indexOf('\n', to > from ? to - 1 : to), lines = value.slice(lineStart, lineEnd)
	const shifted = shiftKey ? lines.replace(/^ {1,4}/gm, '') : lines.replace(/^(?=.)/gm, indent)
	if (shifted === lines) return true
	target.setSelectionRange(lineStart, lineEnd)
	type(shifted)
	const caret = Math.max(lineStart, from + shifted.length - lines.length)
	target.setSelectionRange(from === to ? caret : lineStart, from === to ? caret : lineStart + shifted.length)
	return true
}

/**
 * @param {Draft} draft
 * @param {{onEdit: () => void, onRun: () => void}} handlers
 */
export const textarea = (draft, {onEdit, onRun}) => h('textarea', {
	id: 'code', 'aria-label': 'Code', 'aria-describedby': 'editor-keys', value: draft.offered ?? draft.text, readonly: draft.offered !== undefined,
	wrap: 'off', spellcheck: 'false', autocapitalize: 'off', autocomplete: 'off',
	onbeforeinput(/** @type {{target: HTMLTextAreaElement}} */ {target}) {
		const replacesMost = target.selectionEnd - target.selectionStart > target.value.length / 2
		if (replacesMost) draft.beginVersion()
	},
	oninput(/** @type {{target: HTMLTextAreaElement}} */ event) {
		draft.edit(event.target.value)
		onEdit()
	},
	onkeydown(/** @type {KeyboardEvent & {target: HTMLTextAreaElement}} */ event) {
		if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) onRun()
		else if (!handleKey(event)) return
		event.preventDefault()
	},
})

export const editorKeys = () => h('p', {id: 'editor-keys', class: 'note'},
	h('kbd', {}, 'Tab'), ' indents. ', h('kbd', {}, 'Esc'), ' and then ', h('kbd', {}, 'Tab'), ' leaves the editor. ',
	h('kbd', {}, 'Ctrl+Enter'), ' runs the whole test.')
