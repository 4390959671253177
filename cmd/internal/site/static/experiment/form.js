// The side panel of the Experiment view, with its dialogs.

import {h} from '../lib/dom.js'
import {linkButton} from '../lib/components.js'
import {Link} from '../lib/link.js'
import {SettingsDialog} from '../settings/dialog.js'
import {Fields} from '../settings/fields.js'
import {othersShortcut, sections} from '../settings/panel.js'
import {Plan} from '../settings/plan.js'
import {Settings} from '../settings/settings.js'

export class Form {
	#settings
	#plan
	#dialog
	#onRun
	#onOpen

	/**
	 * @param {object} options
	 * @param {import('../settings/api.js').Start} options.settings
	 * @param {() => void} options.onChange asks the view to redraw; the link may have changed
	 * @param {() => void} options.onRun
	 * @param {(link: Link) => void} options.onOpen receives a preset or an imported file, which replaces the form
	 */
	constructor({settings, onChange, onRun, onOpen}) {
		this.#onOpen = onOpen
		this.#onRun = onRun
		this.#settings = new Settings(settings, onChange)
		this.#plan = new Plan(this.#settings)
		this.#dialog = new SettingsDialog(this.#settings, link => this.#plan.update(link), onOpen)
	}

	/**
	 * Shows a link. It does not call onChange.
	 * @param {Link} link
	 * @param {import('../settings/plan.js').Layout} layout
	 */
	open(link, layout) { this.#plan.open(link, layout) }

	/** @param {Link} link the form's own, as the simulator spells it */
	respell(link) { this.#plan.link = link }

	get layout() { return this.#plan.layout }

	/** What the form holds. It always has the field command. */
	get link() { return this.#plan.link }

	/** @param {{running: boolean}} options */
	render({running}) {
		const dialog = this.#dialog, fields = new Fields(this.#settings, this.#plan, dialog)
		const onsubmit = (/** @type {Event} */ event) => {
			event.preventDefault()
			if (!running) this.#run()
		}
		return h('aside', {class: 'panel', 'aria-label': 'Settings of the experiment'},
			h('form', {class: 'plan', novalidate: true, onsubmit},
				this.#presets(),
				sections(fields),
				h('section', {class: 'go', key: 'go'},
					fields.unclaimedProblem(),
					h('button', {id: 'form-run', class: 'button primary large', 'aria-disabled': running},
						running ? 'Running…' : this.#settings.describe(this.link)?.action || 'Run'),
					h('p', {class: 'note'},
						othersShortcut(fields),
						linkButton('All settings', () => dialog.open()), ' · ', linkButton('Import a file', () => dialog.openImport()),
					),
				),
			),
			dialog.render(this.link),
		)
	}

	#presets() {
		const button = (/** @type {import('../settings/api.js').Preset} */ {value, label, help}) => (
			h('button', {type: 'button', class: 'link', title: help, onclick: () => this.#onOpen(new Link(value))}, label)
		)
		return h('p', {class: 'note presets', key: 'presets'}, 'Presets:', this.#settings.catalog.experiments.map(button))
	}

	#run() {
		if (!this.#settings.describe(this.link)?.problem) {
			this.#onRun()
			return
		}
		document.getElementById('form-problem')?.scrollIntoView({block: 'center'})
		const invalid = document.querySelector('.plan [aria-invalid=true]')
		if (invalid instanceof HTMLElement) invalid.focus()
	}
}
