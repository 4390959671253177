// The Protocol view: a user's code on the left, and on the right its test and the steps of a failure. The code is a file of
// simulate serve, or the editor's draft. Package webprotocol is its other half.

import {catalog} from '../lib/catalog.js'
import {commandBar, copy, download, linkButton} from '../lib/components.js'
import {h, messageOf, render} from '../lib/dom.js'
import {Link} from '../lib/link.js'
import {taskStatus} from '../lib/task.js'
import {Player} from '../schedule/player.js'
import {revealCurrentStep, verticalLanes} from '../schedule/steps.js'
import {Draft, draftMenu, editorKeys, fileOpener, textarea} from './editor.js'
import {listing, revealLine} from './listing.js'
import {cause, comparisonDialog, propertyList, scheduleInput, steps} from './results.js'
import {Tester} from './tester.js'

/** @import {Router} from '../main.js' */
/** @import {Replay, Start} from './api.js' */
/** @typedef {{target: HTMLInputElement}} ControlEvent */

/**
 * @param {HTMLElement} root
 * @param {Start} start
 * @param {Router} router
 * @returns {import('../main.js').View}
 */
export const createView = (root, start, router) => new ProtocolView(root, start, router)

/** The quick properties run once the user has stopped typing for so long. */
const pauseMs = 200

const files = catalog.files ?? []

class ProtocolView {
	#root
	#start
	#router
	#draft
	/** It has the fields protocol or editor, assignment and schedule. It has code only until the user has accepted or declined that. */
	#link = new Link()
	#tester = new Tester(() => this.#draw())
	#player = new Player(id => this.#moveTo(id), () => this.#draw())
	/** @type {{replay?: Replay, id: string}} the step that the user has chosen in a replay */
	#position = {id: ''}
	/** @type {number | undefined} */
	#pause
	#isComparing = false
	/** @type {unknown} the step that was last scrolled into view */
	#revealed

	/**
	 * @param {HTMLElement} root
	 * @param {Start} start
	 * @param {Router} router
	 */
	constructor(root, start, router) {
		this.#root = root
		this.#start = start
		this.#router = router
		this.#draft = new Draft(start.starter)
		verticalLanes.addEventListener('change', () => this.#draw())
		addEventListener('keydown', event => root.isConnected && !this.#isComparing && !this.#tester.isStale && this.#player.handleKey(event))
	}

	/** @param {Link} link */
	open(link) {
		const code = link.getAll('code').at(-1)?.replaceAll('\r\n', '\n')
		this.#link = link
		this.#draft.offered = code === this.#draft.text ? undefined : code
		this.#isComparing = false
		this.#tester.ownSchedule = link.get('schedule')
		this.#restart()
	}

	/** @param {boolean} visible */
	setVisible(visible) {
		if (!visible) this.#player.pause()
	}

	/** The name of the protocol in a file, or "" for the editor. */
	get #file() {
		const isEditor = ['editor', 'code', 'assignment'].some(name => this.#link.getAll(name).length > 0), named = this.#link.get('protocol')
		return isEditor ? '' : files.includes(named) ? named : files[0] ?? ''
	}

	/** Tests code that has nothing to do with the last. */
	#restart() {
		this.#tester.clear()
		this.#test(!this.#file)
	}

	/** @param {boolean} quick */
	#test(quick) {
		clearTimeout(this.#pause)
		if (this.#draft.offered !== undefined) return
		if (this.#link.getAll('code').length > 0) this.#setLink(this.#link.without('code').with('editor', 'true'))
		const file = this.#file
		this.#tester.run({file, code: file ? '' : this.#draft.text}, this.#link.get('assignment'), quick)
	}

	#edited() {
		clearTimeout(this.#pause)
		this.#pause = setTimeout(() => this.#test(true), pauseMs)
		this.#player.pause()
		this.#tester.invalidate()
	}

	/** @param {Link} link */
	#setLink(link) {
		this.#link = link
		this.#router.replace(link)
	}

	/** @param {string} [text] */
	#replaceDraft(text) {
		this.#draft.replace(text)
		this.#restart()
		document.getElementById('code')?.focus({preventScroll: true})
	}

	/** @param {string} assignment */
	#setAssignment(assignment) {
		this.#setLink(this.#link.with('assignment', assignment).with('editor', 'true'))
		this.#restart()
	}

	/** @param {string} id */
	#moveTo(id) {
		this.#position = {replay: this.#tester.replay.result, id}
		this.#tester.show({chosen: this.#tester.failure?.name ?? ''}) // A shorter failure must not replace the one that is being studied.
	}

	/**
	 * @param {string} chosen
	 * @param {string} ownSchedule
	 */
	#show(chosen, ownSchedule) {
		this.#player.pause()
		this.#setLink(this.#link.with('schedule', ownSchedule))
		this.#tester.show({chosen, ownSchedule})
	}

	#draw() {
		try {
			this.#render()
		} catch (error) { // The code in the sandbox can forge a response of any shape.
			if (this.#file || !this.#tester.report) throw error
			this.#tester.comparison.result = this.#tester.replay.result = undefined
			this.#tester.clear()
			this.#tester.test.run(() => Promise.reject(new Error(`The code has interfered with its worker (${messageOf(error)}).`)))
		}
	}

	#render() {
		const tester = this.#tester, replay = tester.replay.result, {report} = tester
		this.#player.show(replay?.run.steps ?? [], this.#position.replay === replay ? this.#position.id : replay?.start ?? '')
		const call = tester.isStale || tester.replay.stale ? undefined : replay?.calls.at(this.#player.index)
		const code = this.#file
			? report?.listing.text && listing(report.listing, call)
			: listing({name: this.#start.fileName, text: this.#draft.offered ?? this.#draft.text}, call,
				textarea(this.#draft, {onEdit: () => this.#edited(), onRun: () => this.#test(false)}))
		render(this.#root, h('main', {'data-state': tester.isStale && tester.test.state === 'done' ? 'idle' : tester.test.state},
			h('h1', {class: 'visually-hidden'}, 'Protocol'),
			h('section', {class: 'code', 'aria-label': 'Source'},
				this.#toolbar(),
				code,
				h('p', {class: 'note'}, call?.executed.length
					? 'The call has run the shaded lines. ▸ marks its answer or its failure, whose cause may be earlier.'
					: this.#file && 'Save the file, and every view follows.'),
				!this.#file && editorKeys(),
			),
			h('section', {class: 'outcome', 'aria-label': 'Test'}, this.#draft.offered === undefined ? this.#outcome() : this.#offer()),
		), this.#isComparing && comparisonDialog(tester.comparison, report?.verdict.tone === 'good' && !tester.isStale, () => {
			this.#isComparing = false
			tester.comparison.set(undefined)
		}))
		if (this.#revealed === call) return
		this.#revealed = call
		revealCurrentStep(this.#root)
		revealLine(this.#root)
	}

	#toolbar() {
		const {fileName, library} = this.#start, draft = this.#draft, file = this.#file
		const onchange = (/** @type {ControlEvent} */ {target: {value}}) => {
			location.hash = new Link([['view', 'protocol'], value ? ['protocol', value] : ['editor', 'true']]).href
		}
		const share = () => copy('Link', new URL(this.#link.without('editor').with('code', draft.offered ?? draft.text).href, location.href).href)
		return h('header', {class: 'row'},
			files.length > 0
				? h('select', {'aria-label': 'Protocol', value: file, onchange}, files.map(name => h('option', {value: name}, name)), h('option', {value: ''}, 'Editor'))
				: h('h2', {}, fileName),
			!file && h('span', {class: 'row push actions'},
				draft.offered === undefined && [draftMenu(draft, text => this.#replaceDraft(text)), fileOpener('Open', '.py', text => this.#replaceDraft(text))],
				linkButton('Download', () => download(fileName, draft.offered ?? draft.text)),
				linkButton('Share link', share),
			),
			!file && h('details', {class: 'library'}, h('summary', {}, 'The library'), h('pre', {tabindex: 0}, library)),
		)
	}

	#offer() {
		const decline = () => {
			this.#draft.offered = undefined
			this.#restart()
		}
		return h('div', {class: 'card offer'},
			h('h2', {}, 'This code comes from a link'),
			h('p', {}, 'It has not run. It would run in a sandbox of this browser, without access to the network, your files or this site’s data.',
				!this.#draft.isStarter && ' It would replace your draft, which stays in the menu “Drafts”.'),
			h('div', {class: 'row'},
				h('button', {type: 'button', id: 'accept-code', class: 'button primary', onclick: () => this.#replaceDraft(this.#draft.offered)}, 'Run this code'),
				h('button', {type: 'button', class: 'button', onclick: decline}, 'Open my draft'),
			),
		)
	}

	#outcome() {
		const tester = this.#tester, {report, replay, isStale} = tester
		const compare = () => {
			this.#isComparing = true
			tester.compare(this.#draft.text)
		}
		return [
			h('header', {class: 'row'},
				h('h2', {class: `verdict ${isStale ? 'stale' : ''}`, role: 'status'}, report && h('span', {class: report.verdict.tone}, report.verdict.text)),
				h('span', {class: 'row push'}, this.#file
					? h('a', {class: 'button', href: `#${catalog.links?.watch}`}, 'Compare')
					: [
						h('button', {type: 'button', id: 'whole-test', class: 'button primary', onclick: () => this.#test(false)}, 'Run the whole test'),
						h('button', {type: 'button', id: 'compare', class: 'button', onclick: compare}, 'Compare'),
					]),
			),
			!this.#file && this.#assignment(),
			tester.startStatus ? h('p', {class: 'status running', role: 'status'}, tester.startStatus) : taskStatus(tester.test, 'Testing'),
			report && h('div', {class: isStale ? 'report stale' : 'report', inert: isStale},
				report.problem && h('section', {class: 'cause'}, h('h2', {}, 'Error'), h('pre', {}, report.problem)),
				propertyList(report, tester.isQuick, tester.ownSchedule ? undefined : tester.failure, name => this.#show(name, '')),
				report.detail.map(text => h('p', {class: 'muted'}, text)),
				cause(tester, name => this.#show(name, '')),
				!report.problem && scheduleInput(tester.schedule, schedule => this.#show(tester.chosen, schedule)),
				replay.state === 'failed' && taskStatus(replay, 'Replaying'),
				replay.result ? h('div', {class: replay.stale ? 'replay stale' : 'replay', inert: replay.stale}, steps(replay.result, this.#player))
					: report.command && !tester.failure && commandBar(report.command),
			),
		]
	}

	/** The assignment is the name of one that comes with the program, or the text of a file. */
	#assignment() {
		const given = this.#link.get('assignment'), {assignments} = this.#start, shipped = assignments.find(({name}) => name === given)
		const choose = (/** @type {ControlEvent} */ {target: {value}}) => this.#setAssignment(value)
		return h('div', {class: 'row assignment'},
			h('label', {class: 'row'}, h('span', {class: 'muted'}, 'Assignment'), h('select', {value: given, onchange: choose},
				h('option', {value: ''}, 'None'),
				assignments.map(({name, title}) => h('option', {value: name}, title)),
				given && !shipped && h('option', {value: given}, 'From a file or a link'),
			)),
			fileOpener('Open an assignment', '.yaml,.yml', text => this.#setAssignment(text)),
			given && !shipped && linkButton('Download', () => download('assignment.yaml', given), 'Download the assignment'),
			given && h('details', {}, h('summary', {}, 'What it requires'), h('pre', {tabindex: 0}, shipped?.text ?? given)),
		)
	}
}
