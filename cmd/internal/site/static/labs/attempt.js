// The user's state in one lab, and its link.

import {Link} from '../lib/link.js'
import {Task} from '../lib/task.js'

/** @import {Lab, Result} from './api.js' */

export class Attempt {
	/** @type {number | undefined} the index of the chosen answer */
	prediction
	caseIndex
	/** @type {Task<Result>} */
	task

	/**
	 * @param {Lab} lab
	 * @param {() => void} onChange is called when the task changes
	 */
	constructor(lab, onChange) {
		this.lab = lab
		this.caseIndex = lab.firstCase
		this.task = new Task(onChange)
	}

	/** The selected case, which has results once the lab has run. */
	get selectedCase() { return (this.task.result ?? this.lab).cases[this.caseIndex] }

	get link() {
		const {name, variant} = this.selectedCase
		const link = new Link([['view', 'labs'], ['lab', this.lab.name]])
			.with('prediction', this.prediction === undefined ? '' : String(this.prediction + 1))
		return this.caseIndex === this.lab.firstCase ? link : link.with('case', name).with('variant', variant)
	}

	/**
	 * Takes the prediction and the case from a link. A value that the lab does not have counts as absent.
	 * @param {Link} link
	 */
	restore(link) {
		const {answers, cases, firstCase} = this.lab
		const answer = Number(link.get('prediction')) - 1
		const index = cases.findIndex(c => c.name === link.get('case') && [c.variant, ''].includes(link.get('variant')))
		this.prediction = answer in answers ? answer : undefined
		this.caseIndex = index < 0 ? firstCase : index
	}

	reset() {
		this.restore(new Link())
		this.task.set(undefined)
	}
}
