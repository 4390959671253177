// @ts-check
// Reads a spec, a latency table or a testbed configuration that the user pastes or uploads.

import {byID, messageOf} from './dom.js'
import {fullBuild, Instance} from './instance.js'
import {Link} from './link.js'
import {noteItems} from './notes.js'
import {words} from './words.js'

const text = words.import

const maxBytes = 16 << 20

/**
 * Returns a file in the form that package webexperiment reads. The simulator detects the encoding.
 * @param {File} file
 * @returns {Promise<{name: string, data: string}>}
 */
function encode(file) {
	if (file.size > maxBytes) return Promise.reject(new Error(text.tooLarge(file.name, maxBytes >> 20)))
	return new Promise((resolve, reject) => {
		const reader = new FileReader()
		reader.onload = () => resolve({name: file.name, data: String(reader.result).replace(/^data:([^,]*,)?/, '')})
		reader.onerror = () => reject(reader.error)
		reader.readAsDataURL(file)
	})
}

/**
 * Sets up the form. It returns a function that removes the form's messages, for when its settings no longer apply.
 * @param {() => Link} current returns the current link, whose other settings a latency table keeps
 * @param {(link: Link, isTable: boolean) => void} open shows the runs of a link
 */
export function showImport(current, open) {
	const pasted = byID('import-text', HTMLTextAreaElement), chosen = byID('import-files', HTMLInputElement)
	const status = byID('import-status', HTMLElement), notes = byID('import-notes', HTMLElement)
	const submit = byID('import-use', HTMLButtonElement)

	// Only the input that was changed last counts, so the other is cleared.
	pasted.oninput = () => { chosen.value = '' }
	chosen.onchange = () => { pasted.value = '' }

	async function read() {
		const files = pasted.value.trim() ? [new File([pasted.value], text.pastedName)] : [...chosen.files ?? []]
		if (files.length === 0) throw new Error(text.empty)
		const question = {ask: 'import', link: String(current()), files: await Promise.all(files.map(encode)),
			regions: byID('import-regions', HTMLInputElement).value, table: byID('import-table', HTMLInputElement).valueAsNumber || 0}
		const worker = new Instance(await fullBuild(fraction => { status.textContent = words.loadingFull(Math.floor(100 * fraction)) }))
		try {
			return /** @type {{link: string, table: boolean, notes?: string[]}} */ (await worker.ask(question))
		} finally {
			worker.close()
		}
	}

	byID('import-form', HTMLFormElement).onsubmit = async event => {
		event.preventDefault()
		if (submit.ariaDisabled) return
		submit.ariaDisabled = 'true' // Disabling the button would drop the keyboard focus.
		status.className = ''
		status.textContent = text.reading
		notes.replaceChildren()
		try {
			const answer = await read()
			status.textContent = answer.table ? text.usedTable : text.usedSpec
			notes.append(...noteItems(answer))
			open(new Link(answer.link), answer.table)
		} catch (error) {
			status.className = 'bad'
			status.textContent = messageOf(error)
		} finally {
			submit.ariaDisabled = null
		}
	}
	return () => {
		status.textContent = ''
		notes.replaceChildren()
	}
}
