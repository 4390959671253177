// The dialog that reads a spec, a latency table or a testbed configuration.

import {dialog, sentence, toast} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {Link} from '../lib/link.js'
import {Simulator} from '../lib/simulator.js'
import {Task, taskStatus} from '../lib/task.js'

/** @import {Imported, Methods, Upload} from './api.js' */

const maxMebibytes = 16

export class ImportDialog {
	#redraw
	#onImport
	#isOpen = false
	/** What has been pasted, which outlasts the dialog. */
	#text = ''
	/** @type {Task<Imported>} */
	#task

	/**
	 * @param {() => void} redraw
	 * @param {(link: Link, isTable: boolean) => void} onImport
	 */
	constructor(redraw, onImport) {
		this.#redraw = redraw
		this.#onImport = onImport
		this.#task = new Task(redraw)
	}

	open() {
		this.#isOpen = true
		this.#redraw()
	}

	/** @param {Link} link the current one, whose other settings a latency table keeps */
	render(link) {
		if (!this.#isOpen) return undefined
		const close = () => {
			this.#isOpen = false
			this.#task.set(undefined)
		}
		const onsubmit = async (/** @type {SubmitEvent & {target: HTMLFormElement}} */ event) => {
			const form = event.target
			event.preventDefault()
			await this.#task.run(options => this.#import(form, link, options))
			form.lastElementChild?.scrollIntoView({block: 'nearest'})
		}
		const oninput = (/** @type {{target: HTMLInputElement}} */ event) => {
			keepLatestSource(event)
			this.#text = event.target.form?.querySelector('textarea')?.value ?? ''
		}
		const result = this.#task.stale ? undefined : this.#task.result
		return dialog('Import a file', close, h('form', {class: 'import', onsubmit, oninput},
			h('p', {}, 'Use a spec file, a table of round-trip times between regions, or a configuration of DBx1000, Deneva or BenchBase. ',
				'It does not leave your computer.'),
			input('Files', 'If a spec names a latency table, choose both.', {type: 'file', name: 'files', multiple: true}),
			h('label', {}, 'Or paste the text', h('textarea', {name: 'text', ref: area => { area.value = this.#text }, rows: 7, spellcheck: 'false'})),
			h('div', {class: 'table-options'},
				input('Regions to keep', 'Of a latency table, separated by commas', {type: 'text', name: 'regions', placeholder: 'All'}),
				input('Table number', 'If the text has several tables', {type: 'number', name: 'table', min: 1, placeholder: 'Automatic'}),
			),
			taskStatus(this.#task, 'Reading'),
			h('div', {class: 'outcome', role: 'status'}, result && outcome(result)),
			h('div', {class: 'row'},
				h('button', {class: `button push ${result ? '' : 'primary'}`}, 'Import'),
				result && h('button', {type: 'button', class: 'button primary', onclick: closeDialog}, 'Done'),
			),
		))
	}

	/**
	 * @param {HTMLFormElement} form
	 * @param {Link} link
	 * @param {import('../lib/simulator.js').CallOptions} options
	 */
	async #import(form, link, options) {
		const data = new FormData(form), text = String(data.get('text'))
		const chosen = data.getAll('files').filter(file => file instanceof File).filter(file => file.name)
		const files = await Promise.all((text.trim() ? [new File([text], 'pasted.txt')] : chosen).map(encode))
		if (files.length === 0) throw new Error('Choose a file or paste a text.')
		const params = {link: String(link), files, regions: String(data.get('regions')), table: Number(data.get('table'))}
		/** @type {Simulator<Methods>} */
		const simulator = new Simulator()
		const result = await simulator.call('settings.import', params, options).finally(() => simulator.close())
		this.#onImport(new Link(result.link), result.table)
		if (result.notes.length === 0) {
			toast(result.summary)
			closeDialog({target: form})
		}
		return result
	}
}

/**
 * @param {string} label
 * @param {string} help
 * @param {import('../lib/dom.js').Props} props
 */
const input = (label, help, props) => h('label', {}, label, h('small', {}, help), h('input', props))

/** @param {Imported} result */
const outcome = ({summary, notes}) => [h('b', {}, summary), h('ul', {}, notes.map(note => h('li', {}, sentence(note))))]

/** @param {{target: Element}} event */
const closeDialog = ({target}) => target.closest('dialog')?.close()

/**
 * Clears the files when the text changes, and the reverse.
 * @param {{target: HTMLInputElement}} event
 */
function keepLatestSource({target}) {
	const other = {files: 'textarea', text: '[type=file]'}[target.name]
	if (other) Object.assign(target.form?.querySelector(other) ?? {}, {value: ''})
}

/**
 * Returns the bytes of a file in base64. The simulator decodes them.
 * @param {File} file
 * @returns {Promise<Upload>}
 */
function encode(file) {
	if (file.size > maxMebibytes << 20) return Promise.reject(new Error(`“${file.name}” is larger than ${maxMebibytes} MiB.`))
	return new Promise((resolve, reject) => {
		const reader = new FileReader()
		reader.addEventListener('load', () => resolve({name: file.name, data: String(reader.result).replace(/^data:([^,]*,)?/, '')}))
		reader.addEventListener('error', () => reject(reader.error))
		reader.readAsDataURL(file)
	})
}
