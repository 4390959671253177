// The tour: the user predicts the result of some runs from their timelines, and then sees their metrics.

import {icon, offerUndo} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {Link} from '../lib/link.js'
import {Memo} from '../lib/session.js'

/** @import {Question} from './api.js' */

export class Tour {
	/** Whether a question is shown. */
	active = false
	#index = 0
	/** @type {Map<number, number>} the user's choice for each answered question */
	#predictions
	/** @type {Memo<number>} */
	#savedIndex = new Memo('tour question', 'localStorage')
	/** @type {Memo<[number, number][]>} Another browser tab must not reveal the answers. */
	#savedPredictions = new Memo('tour predictions')
	#questions
	#handlers

	/**
	 * @param {Question[]} questions
	 * @param {{onChange: () => void, onQuestion: (link: Link) => void, onClose: () => void}} handlers
	 */
	constructor(questions, handlers) {
		this.#questions = questions
		this.#handlers = handlers
		const index = this.#savedIndex.get() ?? 0
		this.#predictions = new Map(this.#savedPredictions.get())
		if (index in questions) this.#index = index
	}

	#saveProgress() {
		this.#savedIndex.set(this.#index)
		this.#savedPredictions.set([...this.#predictions])
	}

	/** The user's answer to the question that is shown. */
	get prediction() { return this.active ? this.#predictions.get(this.#index) : undefined }

	/**
	 * Shows the question that a link names in its field tour, and returns the link of that question's runs. For any other
	 * link, it closes the tour and returns undefined.
	 * @param {Link} link
	 * @param {number} [prediction] counts unless the user has made one, which is final
	 */
	open(link, prediction = -1) {
		const index = Number(link.get('tour')) - 1
		this.active = index in this.#questions
		if (!this.active) return undefined
		this.#index = index
		if (!this.#predictions.has(index) && prediction in this.#questions[index].choices) this.#predictions.set(index, prediction)
		this.#saveProgress()
		return this.#linkOf(index)
	}

	/** @returns {import('./metrics.js').Disclosure} */
	get disclosure() {
		if (!this.active) return {concealed: false}
		return {concealed: !this.#predictions.has(this.#index), asked: this.#questions[this.#index].metric}
	}

	/** @param {'button' | 'link'} appearance */
	startButton(appearance) {
		const props = appearance === 'button' ? {id: 'start-tour', class: 'button primary large'} : {class: 'link shortcut narrow'}
		const label = this.#index > 0 ? 'Resume the tour →' : 'Start the tour →'
		return h('button', {type: 'button', ...props, onclick: () => this.#go(this.#index)}, label)
	}

	invitation() {
		return h('p', {class: 'invitation wide'}, this.startButton('button'), h('small', {}, `${this.#questions.length} short questions`))
	}

	/** @param {boolean} hasResults whether the metrics of all runs are shown, which the verdict waits for */
	render(hasResults) {
		const index = this.#index, question = this.#questions[index], prediction = this.#predictions.get(index)
		const isLast = index === this.#questions.length - 1
		const focus = (/** @type {HTMLElement} */ heading) => queueMicrotask(() => heading.focus({preventScroll: true}))
		const next = {type: 'button', id: 'next', class: `button ${prediction === undefined ? '' : 'primary'}`}
		return h('section', {class: 'card question', 'aria-label': 'Tour'},
			h('div', {},
				h('small', {}, `Question ${index + 1} of ${this.#questions.length}`),
				h('p', {id: 'setup'}, question.setup),
				h('h1', {key: index, tabindex: -1, 'aria-describedby': 'setup', ref: focus}, question.ask),
			),
			h('div', {},
				h('div', {class: 'choices', role: 'group', 'aria-label': 'Your prediction'},
					question.choices.map((_, choice) => this.#choice(choice, hasResults)),
				),
				h('p', {class: 'explanation', role: 'status'}, this.#verdict(hasResults)),
			),
			h('div', {class: 'row turn'},
				h('button', {type: 'button', class: 'button', disabled: index === 0, onclick: () => this.#go(index - 1)}, 'Back'),
				h('button', {...next, onclick: () => isLast ? this.#finish() : this.#go(index + 1)}, isLast ? 'Finish' : 'Next →'),
				h('button', {type: 'button', class: 'button', 'aria-label': 'Close the tour', onclick: this.#handlers.onClose}, icon('close')),
			),
		)
	}

	/** @param {boolean} hasResults */
	#verdict(hasResults) {
		const {answer, explanation} = this.#questions[this.#index], prediction = this.#predictions.get(this.#index)
		if (prediction === undefined) return h('span', {class: 'muted'}, 'Predict from the timelines. The metrics appear afterwards.')
		if (!hasResults) return h('span', {class: 'muted'}, 'The answer appears when all runs have finished.')
		return [prediction === answer ? h('b', {class: 'good'}, 'Correct. ') : h('b', {class: 'bad'}, 'Not quite. '), explanation]
	}

	/**
	 * @param {number} choice
	 * @param {boolean} hasResults
	 */
	#choice(choice, hasResults) {
		const {choices, answer} = this.#questions[this.#index], prediction = this.#predictions.get(this.#index)
		const isAnswered = prediction !== undefined, isActual = isAnswered && hasResults && choice === answer
		const onclick = () => {
			if (isAnswered) return
			this.#predictions.set(this.#index, choice)
			this.#saveProgress()
			this.#handlers.onChange()
		}
		const state = {class: isActual && 'actual', 'aria-pressed': choice === prediction, 'aria-disabled': isAnswered}
		return h('button', {type: 'button', ...state, onclick},
			choices[choice],
			isActual ? h('small', {}, '✓ What happened') : choice === prediction && h('small', {}, 'Your prediction'),
		)
	}

	/** @param {number} index */
	#linkOf(index) { return new Link(this.#questions[index].link).with('tour', String(index + 1)) }

	/** @param {number} index */
	#go(index) { this.#handlers.onQuestion(this.#linkOf(index)) }

	#finish() {
		const made = this.#predictions
		this.#index = 0
		this.#predictions = new Map()
		this.#saveProgress()
		this.#handlers.onClose()
		if (made.size === 0) return
		offerUndo('Your predictions have been cleared for the next tour.', () => {
			this.#predictions = made
			this.#go(this.#questions.length - 1)
		})
	}
}
