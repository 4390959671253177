// The data that site.go embeds in index.html, and the protocol labels derived from it.

import {differing, words} from './words.js'

export const known = JSON.parse(document.getElementById('known').textContent)

const registered = name => known.protocols.find(p => p.name === name)

export const protocolTitle = name => words.protocols[name]?.[0] ?? registered(name).family
export const protocolHelp = name => words.protocols[name]?.[1] ?? registered(name).help
export const runsSchedules = name => !registered(name).system
export const protocolLabel = name => `${name} (${protocolTitle(name)})`

export const settingNamed = name => known.settings.find(s => s.name === name)
export const settingLabel = name => settingNamed(name)?.label ?? name

// runName labels a run with its protocol and the settings that vary between runs.
export const runName = run => [run.protocol + (run.qualifier ?? ''), ...run.differs.map(d => differing(settingLabel(d.name), d.value))].join(', ')
