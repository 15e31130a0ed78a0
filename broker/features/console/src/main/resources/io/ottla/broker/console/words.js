// Turns numbers, times and the bytes of messages into words.
'use strict'

const whole = new Intl.NumberFormat()
const short = new Intl.NumberFormat(undefined, { maximumSignificantDigits: 3, notation: 'compact' })
const tenths = new Intl.NumberFormat(undefined, { maximumFractionDigits: 1 })
const highestOf = numbers => numbers.reduce((one, other) => Math.max(one, other), -Infinity)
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
  return `${ms < 10 * size ? tenths.format(ms / size) : Math.round(ms / size)} ${unit}`
}

/** The browser's time zone, in which the console shows and reads all times. */
const TIME_ZONE = new Intl.DateTimeFormat().resolvedOptions().timeZone

/** A time in the browser's zone, such as 2026-01-31T12:00:00.000. */
const localIso = ms => new Date(ms - 60000 * new Date(ms).getTimezoneOffset()).toISOString().slice(0, -1)

/** A time that a change acts on, in words that mean the same to a reader in any zone. */
function zonedTime (ms) {
  const [local, utc] = [localIso(ms), new Date(ms).toISOString()].map(iso => iso.replace(/T(.{8}).*/, ' $1'))
  return local === utc ? `${utc} UTC` : `${local} in ${TIME_ZONE}, which is ${utc} UTC`
}

/** The time of day, after the date if that is not today. Producers may set any number. */
function time (ms) {
  if (ms < 0 || ms > 8e15) return ms < 0 ? 'no time' : String(ms)
  const [day, hour] = localIso(ms).split('T')
  return localIso(Date.now()).startsWith(day) ? hour : `${day} ${hour}`
}

const wholeTime = ms => time(ms).replace(/\.\d+$/, '')

/** Stands for what the user may not know. The broker sends null for it. */
const hidden = () => quiet('hidden')
const known = (value, show) => (value === null || value === undefined ? hidden() : show(value))

/** The words before a number of a lag that is unknown in some partitions. */
const bound = (it, field) => (it.atLeast?.includes(field) ? 'at least ' : '')

const lag = it => (it.lag === null ? quiet('lag unknown') : it.lag === 0
  ? h('span', { class: 'good' }, 'up to date')
  : h('span', null, `${bound(it, 'lag')}${whole.format(it.lag)} behind`, it.lagMs >= 1000 ? quiet(', ', h('span', { class: 'together' }, `${bound(it, 'lagMs')}${span(it.lagMs)}`)) : null))

/** A mark stands for a character, by its code: ‹0d› is a carriage return. */
const markOf = character => `‹${character.charCodeAt(0).toString(16).padStart(2, '0')}›`

const HIDING = /[^\P{Cc}\t\n]|[\u200b-\u200f\u202a-\u202e\u2066-\u2069\ufeff]|‹(?=(?:[0-9a-f]{2}|[0-9a-f]{4}|null)›)/gu

/** Marks the characters that would otherwise hide or reorder text, and the start of a text that looks like a mark. */
const plain = text => text.replace(HIDING, markOf)

/** The inverse of `plain`. */
const unmarked = text => text.replace(/‹([0-9a-f]{2}|[0-9a-f]{4})›/g, (mark, code) => String.fromCharCode(parseInt(code, 16)))

/** Clients choose names of up to 32 KiB, and a table may repeat one in each row. */
const shortened = name => plain(name.length > 250 ? `${name.slice(0, 250).toWellFormed()}…` : name)

/** The name of a group, which may be any text. A blank one is in quotes, so that it can be seen and clicked. */
const nameOf = name => (name.trim() === '' ? `"${shortened(name)}"` : shortened(name))
