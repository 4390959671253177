// The user's state in one lab, and its link.

import {Link} from '../lib/link.js'
import {Task} from '../lib/task.js'

/** @import {Lab, Result} from './api.js' */

/**
 * @typedef {object} LabState
 * @property {number | undefined} prediction the index of the chosen answer
 * @property {number} caseIndex
 * @property {boolean} hasRun
 */

export class Attempt {
	/** @type {LabState} */
	state
	/** @type {Task<Result>} has a result only if the lab has run */
	task

	/**
	 * @param {Lab} lab
	 * @param {() => void} onChange is called when the task changes
	 */
	constructor(lab, onChange) {
		this.lab = lab
		this.state = this.#stateOf(new Link())
		this.task = new Task(onChange)
	}

	/** The selected case, which has results once the lab has run. */
	get selectedCase() { return (this.task.result ?? this.lab).cases[this.state.caseIndex] }

	get link() {
		const {name, variant} = this.selectedCase, {prediction, caseIndex, hasRun} = this.state
		const link = new Link([['view', 'labs'], ['lab', this.lab.name]]).withIndex('prediction', prediction).with('result', hasRun ? 'shown' : '')
		return caseIndex === this.lab.firstCase ? link : link.with('case', name).with('variant', variant)
	}

	/**
	 * Is the inverse of link. A value that the lab does not have counts as absent.
	 * @param {Link} link
	 * @returns {LabState}
	 */
	#stateOf(link) {
		const {answers, cases, firstCase, obstacle} = this.lab, answer = link.getIndex('prediction') ?? -1
		const index = cases.findIndex(c => c.name === link.get('case') && [c.variant, ''].includes(link.get('variant')))
		return {
			prediction: answer in answers ? answer : undefined,
			caseIndex: index < 0 ? firstCase : index,
			hasRun: link.get('result') === 'shown' && !obstacle,
		}
	}

	/**
	 * Takes the state of a link. A run has fixed the prediction, so only the case can change after it.
	 * @param {Link} link
	 */
	open(link) {
		const state = this.#stateOf(link)
		this.state = this.state.hasRun ? {...this.state, caseIndex: state.caseIndex} : state
	}

	/** @param {Link} link replaces even a fixed prediction */
	reset(link = new Link()) {
		this.state = this.#stateOf(link)
		this.task.set(undefined)
	}
}
