// Sentences with emphasis, and with links to transactions.

import {linkButton} from '../lib/components.js'
import {h} from '../lib/dom.js'

/**
 * @param {import('./api.js').Phrase[]} all
 * @param {(txn: number) => void} onFollow
 */
export const phrases = (all, onFollow) => all.map(({text, tone, txn}) => {
	const content = txn ? linkButton(text, () => onFollow(txn), `Follow ${text}`) : text
	return tone ? h('b', {class: tone}, content) : content
})
