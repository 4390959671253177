// The web UI's own rules for oxlint.

import {readFileSync} from 'node:fs'
import {dirname, resolve} from 'node:path'
import {parse} from 'es-module-lexer'

/**
 * Returns a module and all that it imports, directly or not, and statically or dynamically.
 * @param {string} file
 */
function reachableFrom(file) {
	const files = new Set([file])
	for (const from of files) { // The loop also visits the files that it adds.
		const [imports] = parse(readFileSync(from, 'utf8'))
		for (const {specifier} of imports) if (specifier) files.add(resolve(dirname(from), specifier))
	}
	return files
}

/** The rule import/no-cycle follows only static imports. This one finds the cycles that pass through import(). */
const noDynamicCycle = {
	/** @param {{filename: string, report: (problem: {node: object, message: string}) => void}} context */
	create: context => ({
		/** @param {{source: {value?: unknown}}} node */
		ImportExpression(node) {
			const path = node.source.value
			if (typeof path !== 'string') {
				context.report({node, message: 'The path must be a string literal, so that it can be checked for cycles.'})
			} else if (reachableFrom(resolve(dirname(context.filename), path)).has(context.filename)) {
				context.report({node, message: `Import cycle: ${path} depends on this module.`})
			}
		},
	}),
}

export default {meta: {name: 'interleave'}, rules: {'no-dynamic-cycle': noDynamicCycle}}
