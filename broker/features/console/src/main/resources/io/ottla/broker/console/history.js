// The graphs of the last hour or day: of the cluster, a topic or a group. The broker keeps the values.
'use strict'

const HISTORY_KEPT_MS = 10000
const RANGES = { hour: 'Last hour', day: 'Last day' }

/** Each has a field in the broker's response, a title, a unit and a colour. */
const QUANTITIES = [
  ['recordsPerS', 'Records produced', UNITS.recordsPerS, 'first'],
  ['bytesPerS', 'Bytes produced', UNITS.bytesPerS, 'second'],
  ['sizeBytes', 'Size', UNITS.bytes, 'third'],
  ['lag', 'Lag', UNITS.records, 'fourth'],
  ['receivedBytesPerS', 'Bytes in', UNITS.bytesPerS, 'first'],
  ['sentBytesPerS', 'Bytes out', UNITS.bytesPerS, 'second'],
  ['requestsPerS', 'Requests', UNITS.requestsPerS, 'third'],
  ['throttledMsPerS', 'Throttled', UNITS.msPerS, 'fourth']
]

/** The user's choice holds for all pages. */
let chosenRange = 'hour'

/** Draws one section of the page anew, which is quick enough for each move of the mouse. */
function redrawSection (next) {
  const old = main.querySelector(`section[data-key="${next.dataset.key}"]`)
  if (old) patch(old, [...next.childNodes])
}

/** Says why a response lacks values. */
function notesOn (it) {
  const topicLimit = `The console keeps the history of ${some(it.topicsMax, 'topic')}, and prefers those that get records.`
  const lagLimit = `The console keeps ${some(it.lagsMax, 'lag')}, one for each topic of a group, and prefers groups with members.`
  const isCluster = it.kept === undefined
  const graphMs = it.stepMs * (it.lag ?? it.recordsPerS ?? it.sizeBytes ?? it.requestsPerS ?? []).length
  return [
    it.since > it.endTime - graphMs && `The history begins at ${time(it.since).slice(0, -7)}, when this broker started.`,
    it.kept === false && (it.full ? `No history yet. ${it.lag ? lagLimit : topicLimit}` : it.lag ? 'No history yet. It begins with the first committed offsets.' : 'No history yet.'),
    isCluster && !it.allTopics && 'The sums include only the topics that you may see.',
    isCluster && it.full && it.keptTopicCount < it.topicCount && (it.allTopics
      ? `The sums include all ${whole.format(it.topicCount)} topics. ${topicLimit}`
      : `They lack ${some(it.topicCount - it.keptTopicCount, 'topic')}. ${topicLimit}`),
    it.recordsPerS === null && 'The graphs of traffic count what producers write, and only brokers write to this topic.'
  ].filter(Boolean).join(' ')
}

/** A part of a page. The page calls `renew` with each of its own responses. */
class HistoryGraphs {
  response = null
  problem = ''
  askedAt = 0
  pointer = new Pointer(() => this.redraw())

  constructor (path, title = 'History') {
    Object.assign(this, { path, title })
  }

  redraw () {
    if (page.history === this) redrawSection(this.show())
  }

  /** A failure leaves the rest of the page as it is. */
  async renew () {
    if (Math.abs(Date.now() - this.askedAt) < Math.min(HISTORY_KEPT_MS, this.response?.stepMs ?? Infinity)) return
    const range = chosenRange
    this.askedAt = Date.now()
    const outcome = await ask(`${this.path}${this.path.includes('?') ? '&' : '?'}range=${range}`).then(response => ({ response, problem: '' }),
      failure => ({ response: null, problem: plain(explain(failure)) }))
    if (range === chosenRange) Object.assign(this, outcome)
  }

  async choose (range) {
    chosenRange = range
    this.askedAt = 0
    this.pointer.ms = null
    await this.renew()
    this.redraw()
  }

  graphs (it) {
    return QUANTITIES.filter(([field]) => it[field]).map(([field, title, unit, kind]) =>
      new Graph({ title, unit, lines: [{ values: it[field], kind }], endMs: it.endTime, stepMs: it.stepMs }, this.pointer).show())
  }

  show () {
    const it = this.response
    const silent = it?.silentBrokers ?? []
    return h('section', { class: 'history', 'data-key': 'history' },
      h('div', { class: 'heading' }, h('h2', null, this.title), h('div', { class: 'ranges', role: 'group', 'aria-label': 'Time range' },
        Object.entries(RANGES).map(([range, text]) => h('button', { type: 'button', 'aria-pressed': String(range === chosenRange), onclick: () => this.choose(range) }, text)))),
      h('div', { class: 'graphs' }, it && it.kept !== false && this.graphs(it)),
      h('p', { class: 'warning' }, this.problem !== '' && `The history cannot be shown: ${this.problem}`, silent.length > 0 &&
        `The graphs have gaps while ${silent.length === 1 ? 'broker' : 'brokers'} ${silent.join(', ')} ${silent.length === 1 ? 'sends' : 'send'} no figures.`),
      h('p', { class: 'none' }, it && (notesOn(it) || null)))
  }
}

/** The traffic of the console's own broker in each second of the last minute. */
class LastMinute {
  pointer = new Pointer(() => redrawSection(this.show(this.latest)))

  show (it) {
    this.latest = it
    const line = (name, kind, field) => ({ name, kind, values: [...Array(60).fill(null), ...it.traffic.map(point => point[field])].slice(-60) })
    const lines = [line('Produced', 'in', 'inBytesPerS'), line('Sent', 'out', 'outBytesPerS')]
    const endMs = it.traffic.at(-1)?.time ?? it.time
    return h('section', { 'data-key': 'last minute' }, h('h2', null, `Broker ${it.broker}, the last minute`),
      new Graph({ title: 'Traffic', unit: UNITS.bytesPerS, lines, endMs, stepMs: INTERVAL_MS }, this.pointer).show())
  }
}
