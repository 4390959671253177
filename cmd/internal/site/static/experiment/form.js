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

	/**
	 * @param {object} options
	 * @param {import('../settings/api.js').Start} options.settings
	 * @param {() => void} options.onChange asks the view to redraw; the link may have changed
	 * @param {(link: Link) => void} options.onRun
	 */
	constructor({settings, onChange, onRun}) {
		this.#onRun = onRun
		this.#settings = new Settings(settings, onChange)
		this.#plan = new Plan(this.#settings)
		this.#dialog = new SettingsDialog(this.#settings, link => this.#plan.update(link), link => this.#openAndRun(link))
	}

	/**
	 * Shows a link. It does not call onChange.
	 * @param {Link} link
	 */
	open(link) { this.#plan.open(link) }

	/** What the form holds. It always has the field command. */
	get link() { return this.#plan.link }

	/** @param {{running: boolean, onStop: () => void}} options */
	render({running, onStop}) {
		const dialog = this.#dialog, fields = new Fields(this.#settings, this.#plan, dialog)
		const onclick = running ? onStop : () => this.#run()
		const onsubmit = (/** @type {Event} */ event) => {
			event.preventDefault()
			this.#run()
		}
		return h('aside', {class: 'panel', 'aria-label': 'Settings of the experiment'},
			h('form', {class: 'plan', novalidate: true, onsubmit},
				this.#presets(),
				sections(fields),
				h('section', {class: 'go', key: 'go'},
					fields.unclaimedProblem(),
					h('button', {type: 'button', id: 'form-run', class: 'button primary large', onclick},
						running ? 'Stop' : this.#settings.describe(this.link)?.action || 'Run'),
					h('button', {hidden: true}), // Enter in a field runs the experiment, and never stops it.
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
			h('button', {type: 'button', class: 'link', title: help, onclick: () => this.#openAndRun(new Link(value))}, label)
		)
		return h('p', {class: 'note presets', key: 'presets'}, 'Presets:', this.#settings.catalog.experiments.map(button))
	}

	/** @param {Link} link */
	#openAndRun(link) {
		this.open(link)
		this.#onRun(this.link)
	}

	#run() {
		if (!this.#settings.describe(this.link)?.problem) {
			this.#onRun(this.link)
			return
		}
		document.getElementById('form-problem')?.scrollIntoView({block: 'center'})
		const invalid = document.querySelector('.plan [aria-invalid=true]')
		if (invalid instanceof HTMLElement) invalid.focus()
	}
}
