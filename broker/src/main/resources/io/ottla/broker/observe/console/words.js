// Turns numbers, times and the bytes of messages into words.
'use strict'

const whole = new Intl.NumberFormat()
const short = new Intl.NumberFormat(undefined, { maximumSignificantDigits: 3, notation: 'compact' })
const sum = (all, number) => all.reduce((total, one) => total + number(one), 0)
/** A rate; null until the console has looked twice. */
const perS = count => (count === null ? '…' : `${short.format(count)}/s`)
const some = (count, thing) => `${whole.format(count)} ${thing}${count === 1 ? '' : 's'}`

function bytes (count) {
  const units = ['B', 'kB', 'MB', 'GB', 'TB', 'PB']
  let unit = 0
  for (; count >= 999.5 && unit < units.length - 1; unit++) count /= 1000
  return `${count >= 10 || unit === 0 ? Math.round(count) : count.toFixed(1)} ${units[unit]}`
}

function span (ms) {
  const steps = [[86400000, 'd'], [3600000, 'h'], [60000, 'min'], [1000, 's']]
  const [size, unit] = steps.find(([step]) => ms >= 2 * step) ?? steps[3]
  return `${Math.floor(ms / size)} ${unit}`
}

/** The time of day, after the date if that is not today. Producers may set any number. */
function time (ms) {
  if (ms < 0 || ms > 8e15) return ms < 0 ? 'no time' : String(ms)
  const local = at => new Date(at - 60000 * new Date(at).getTimezoneOffset()).toISOString().slice(0, -1).split('T')
  const [day, hour] = local(ms)
  return day === local(Date.now())[0] ? hour : `${day} ${hour}`
}

/** Stands for what the user may not know. The broker sends null for it. */
const hidden = () => quiet('hidden')
const known = (value, show) => (value === null || value === undefined ? hidden() : show(value))

/** The words before a number of a lag that is unknown in some partitions. */
const bound = (it, field) => (it.atLeast?.includes(field) ? 'at least ' : '')

const lag = it => (it.lag === null ? quiet('lag unknown') : it.lag === 0
  ? h('span', { class: 'good' }, 'up to date')
  : h('span', null, `${bound(it, 'lag')}${whole.format(it.lag)} behind`, it.lagMs >= 1000 ? quiet(`, ${bound(it, 'lagMs')}${span(it.lagMs)}`) : null))

/** Makes characters visible that would otherwise hide or reorder text. */
const plain = text => text.replace(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u200b-\u200f\u202a-\u202e\u2066-\u2069\ufeff]/g,
  c => `\u2039${c.charCodeAt(0).toString(16).padStart(2, '0')}\u203a`)

/** Lays JSON out on several lines, without changing a token of it. Any other text stays as it is. */
function laidOut (text) {
  try { JSON.parse(text) } catch { return text }
  let line = '\n'
  return text.replace(/"(?:[^"\\]+|\\.)*"|\{\s*\}|\[\s*\]|[[\]{},:]|\s+/g, token => {
    if (token === '{' || token === '[') return token + (line += '  ')
    if (token === '}' || token === ']') return (line = line.slice(0, -2)) + token
    return { ',': `,${line}`, ':': ': ' }[token] ?? (token.trim() === '' ? '' : token)
  })
}

function payload (it, layOut = text => text) {
  if (it === null) return h('i', { class: 'quiet' }, 'null')
  const shown = it.text === undefined
    ? [...atob(it.base64)].map(c => c.charCodeAt(0).toString(16).padStart(2, '0')).join(' ')
    : plain(it.cut ? it.text : layOut(it.text))
  return shown === '' ? h('i', { class: 'quiet' }, 'empty') : shown
}
