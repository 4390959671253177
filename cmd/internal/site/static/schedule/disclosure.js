// What the view may show of a run before its last step. Nothing may tell what happens later, so that a lecturer can ask.

/** @import {Graph, Run, Step} from './api.js' */

/**
 * Returns the indexes of the later steps that the lanes show: one for each operation of the input that has not had its
 * turn. They are in the order of the input, because that of the run would reveal which operations wait.
 * @param {Step[]} steps
 * @param {number} current
 */
export function upcoming(steps, current) {
	const seen = new Set()
	const firstSteps = [...steps.keys()].filter(i => steps[i].span && !seen.has(steps[i].number) && seen.add(steps[i].number))
	return firstSteps.filter(i => i > current).toSorted((a, b) => steps[a].number - steps[b].number)
}

/**
 * Returns the precedence graph of the operations up to the current step.
 * @param {Graph} graph
 * @param {Step[]} steps
 * @param {number} current
 * @returns {Graph | undefined} undefined if its edges do not belong to steps
 */
export function precedenceSoFar(graph, steps, current) {
	if (!graph.growsWithSteps) return undefined
	const reached = steps.slice(0, current + 1).reduce((highest, step) => Math.max(highest, step.number), 0)
	const edges = graph.edges.flatMap(({from, to, first}) => (
		first && first.number <= reached ? {from, to, label: first.label, description: first.description, tone: ''} : []
	))
	return {...graph, edges, note: 'It has the conflicts up to this step.'}
}

/**
 * Returns the runs without what their names and remarks say about their outcomes.
 * @param {Run[]} runs
 * @returns {Run[]}
 */
export const withoutOutcomes = runs => runs.map((run, i) => ({...run, name: run.transcript ? `Interleaving ${i + 1}` : run.name, remark: ''}))
