// A worker that is a process of simulate serve; see package nativeworker.

import {catalog} from './catalog.js'

/**
 * Starts a worker process, which ends with its connection.
 * @param {(message: import('./simulator.js').WorkerMessage) => void} onMessage
 * @param {'' | '&tests'} kind
 */
export function startNativeWorker(onMessage, kind = '') {
	const socket = new WebSocket(`ws://${catalog.nativeHost}/worker?build=${catalog.build}${kind}`)
	const listening = new AbortController(), {signal} = listening
	const fail = (/** @type {string} */ reason) => onMessage({kind: 'failure', reason})
	const terminate = () => {
		listening.abort()
		socket.close()
	}
	socket.addEventListener('message', ({data}) => onMessage(JSON.parse(data)), {signal})
	socket.addEventListener('close', () => fail('The server does not answer. Check that simulate serve is running. If you have rebuilt it, reload the page.'), {signal})
	// A page that the browser keeps for its Back button also keeps its connections.
	addEventListener('pagehide', () => {
		terminate()
		addEventListener('pageshow', () => fail('The simulation stopped when you left the page.'), {once: true})
	}, {signal})
	return {postMessage: (/** @type {string} */ request) => socket.send(request), terminate}
}
