// Runs the comparison of a link on several workers, and remembers the results.

import {messageOf} from '../lib/dom.js'
import {fetchJSON} from '../lib/fetch.js'
import {Link} from '../lib/link.js'
import {SavedResults} from '../lib/results.js'
import {Simulator} from '../lib/simulator.js'

/**
 * @import {CallOptions} from '../lib/simulator.js'
 * @import {Axis, Comparison, Methods, Outcome, Plan, Segments, Start, Summary} from './api.js'
 */

/**
 * A timeline with the axis for which it was recorded.
 * @typedef {{timeline: Segments, axis: Axis}} Recording
 */

/**
 * A comparison whose runs may not all have finished. A run can have a preview before it has an outcome, or an error in its place.
 * @typedef {{plan: Plan, outcomes: (Outcome | undefined)[], previews?: (Recording | undefined)[], errors?: string[], summary?: Summary}} PartialComparison
 */

/** One worker for each card of the default comparison. */
const workerCount = 3
/** This is enough for every position of the slider under several protocols. */
const cacheSize = 100

/**
 * Returns a key that does not depend on the order of a link's settings.
 * @param {Link | string} link
 */
const keyOf = link => JSON.stringify(new Link(String(link)).fields.toSorted(([a], [b]) => a.localeCompare(b)))

export class Runner {
	/** @type {Simulator<Methods>[]} */
	#workers = Array.from({length: workerCount}, () => new Simulator())
	/** @type {SavedResults<Comparison>} by link */
	#comparisons = new SavedResults('comparison', cacheSize)
	/** @type {SavedResults<Outcome>} those that were simulated on this computer, by the key of a card */
	#outcomes = new SavedResults('outcome', cacheSize)
	/** @type {Map<string, Outcome>} those that came with the site, by the key of a card */
	#givenOutcomes = new Map()
	/** @type {Map<string, string>} the files of the precomputed comparisons, by link */
	#files

	/** @param {Start} start */
	constructor({comparison, precomputed}) {
		this.#files = new Map(precomputed.map(({link, file}) => [keyOf(link), file]))
		this.#add(comparison)
	}

	/** @param {Comparison} comparison */
	#add(comparison) {
		this.#comparisons.hold(keyOf(comparison.plan.link), comparison)
		comparison.plan.cards.forEach((card, i) => this.#givenOutcomes.set(card.key, comparison.outcomes[i]))
	}

	/**
	 * Keeps a comparison for a reload of the page.
	 * @param {Link} address
	 * @param {Comparison} comparison
	 */
	save(address, comparison) {
		// The remark that the results differ is about the link that was opened, which the address has replaced.
		if (!comparison.summary.differs) this.#comparisons.set(keyOf(address), comparison)
	}

	/**
	 * Returns the comparison of a link, if it has been saved, or was computed when the site was built.
	 * @param {Link} link
	 * @returns {Promise<Comparison | undefined>} undefined also if the download fails, since the runs can be simulated
	 */
	async finished(link) {
		const file = this.#files.get(keyOf(link))
		if (!file) return this.#comparisons.get(keyOf(link))
		const comparison = await fetchJSON(file).catch(() => undefined)
		if (comparison) this.#add(comparison)
		return comparison
	}

	/** Starts the workers, so that the first change of a protocol or a setting need not wait for them. */
	preload() {
		for (const worker of this.#workers) worker.preload()
	}

	/**
	 * Returns the worker that executes a run.
	 * @param {number} run its index
	 */
	workerOf(run) { return this.#workers[run % workerCount] }

	/** @param {Link} link */
	cached(link) { return this.#comparisons.peek(keyOf(link)) }

	/**
	 * @param {Link} link
	 * @param {CallOptions} options
	 */
	plan(link, options) { return this.workerOf(0).call('watch.plan', {link: String(link)}, options) }

	/**
	 * Executes the runs of a plan.
	 * @param {Link} link
	 * @param {Plan} plan
	 * @param {Required<CallOptions> & {previewAxis?: Axis}} options with previewAxis, timelines come before their metrics
	 * @param {(partial: PartialComparison) => void} onChange is called at the start, and after each preview and run
	 * @returns {Promise<Comparison>}
	 */
	async run(link, plan, {signal, onProgress, previewAxis}, onChange) {
		const text = String(link)
		// A digest asks for the runs to be repeated on this computer.
		const given = link.get('digest') ? undefined : this.#givenOutcomes
		const known = await Promise.all(plan.cards.map(card => given?.get(card.key) ?? this.#outcomes.get(card.key)))
		const fractions = known.map(outcome => Number(outcome !== undefined))
		/** @type {Recording[]} */
		const previews = []
		/** @type {string[]} */
		const errors = []
		const partial = {plan, outcomes: known, previews, errors}
		onChange(partial)

		/** @param {number} run */
		const execute = async run => {
			const worker = this.workerOf(run), params = {link: text, run}
			/** @type {CallOptions} */
			const options = {signal, onProgress: ({phase, fraction}) => {
				if (phase === 'run') fractions[run] = fraction
				onProgress({phase, fraction: phase === 'run' ? fractions.reduce((sum, f) => sum + f) / fractions.length : fraction})
			}}
			if (previewAxis) {
				previews[run] = {timeline: await worker.call('watch.preview', {...params, span: previewAxis.span}, options), axis: previewAxis}
				onChange(partial)
			}
			const outcome = await worker.call('watch.run', params, options)
			this.#outcomes.set(plan.cards[run].key, outcome)
			known[run] = outcome
			fractions[run] = 1
			onChange(partial)
			return outcome
		}
		const running = known.map((outcome, run) => outcome ?? execute(run).catch(error => {
			errors[run] = messageOf(error)
			onChange(partial)
			throw error
		}))
		await Promise.allSettled(running) // The failure of one protocol leaves the others to finish.
		const outcomes = await Promise.all(running)
		const summary = await this.workerOf(0).call('watch.summarize', {link: text, runs: outcomes.map(outcome => outcome.finished)}, {signal})
		const comparison = {plan, outcomes, summary}
		this.#comparisons.hold(keyOf(link), comparison)
		return comparison
	}
}
