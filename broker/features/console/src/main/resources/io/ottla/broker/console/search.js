// The search through a whole topic. The page asks for one step after another, and the broker works only while it does.
'use strict'

/** A search pauses after this many matches. */
const MATCHES_AT_ONCE = 100

/** The most matches in the list, which is drawn each second. */
const MATCHES_MAX = 1000
const PROBLEMS_MAX = 20
const UNAVAILABLE = 503

/** Has the fields of an answer with messages, so that a topic's page shows it like one. */
class TopicSearch {
  messages = []
  problems = []
  older = []
  newer = []
  searched = 0
  withoutField = 0
  matchCount = 0
  passed = 0
  left = null
  trouble = ''

  /** The place of the next step: empty before the first, and null after the last. */
  next = ''

  /** The length of the list at which the search pauses. */
  goal = MATCHES_AT_ONCE

  /** Ends the requests. Null unless the search runs. */
  running = null

  constructor (path, onchange) {
    Object.assign(this, { path, onchange })
  }

  run = async () => {
    if (this.running) return
    const { signal } = this.running = new AbortController()
    if (this.messages.length >= MATCHES_MAX) Object.assign(this, { messages: [], goal: MATCHES_AT_ONCE })
    if (this.messages.length >= this.goal) this.goal += MATCHES_AT_ONCE
    while (this.next !== null && this.messages.length < this.goal && !signal.aborted) {
      this.onchange()
      await this.step(signal)
    }
    if (!signal.aborted) this.stop()
  }

  async step (signal) {
    try {
      const query = parameters({ next: this.next, limit: this.goal - this.messages.length })
      const answer = await ask(`${this.path}&${query}`, { signal })
      if (!signal.aborted) this.add(answer)
    } catch (failure) {
      if (signal.aborted) return
      this.trouble = plain(explain(failure))
      // A quota, an election or another user's search passes by itself.
      failure.status === UNAVAILABLE ? await new Promise(resolve => setTimeout(resolve, INTERVAL_MS)) : this.stop()
    }
  }

  add (answer) {
    for (const count of ['searched', 'withoutField', 'passed']) this[count] += answer[count] ?? 0
    this.matchCount += answer.messages.length
    this.messages.push(...answer.messages.sort((one, other) => one.partition - other.partition || one.offset - other.offset))
    this.problems = [...new Set([...this.problems, ...answer.problems])].slice(0, PROBLEMS_MAX)
    Object.assign(this, { next: answer.next, left: answer.left, trouble: '' })
  }

  abort () {
    this.running?.abort()
    this.running = null
  }

  stop = () => {
    this.abort()
    this.onchange()
  }

  show () {
    const share = this.next === null ? 1 : this.passed / (this.passed + this.left) || 0
    const percent = `${Math.floor(100 * share)} %`
    const isFull = this.messages.length >= this.goal
    const next = this.messages.length >= MATCHES_MAX ? 'Drop these, and find the next' : isFull ? 'Find the next' : 'Go on'
    const state = this.next === null ? 'Searched to the end' : `${this.running ? 'Searching' : isFull ? 'Paused' : 'Stopped'} at ${percent}`
    return h('div', { class: 'progress' },
      h('p', { role: 'status' }, `${state}: ${whole.format(this.matchCount)} found in ${some(this.searched, 'message')}`,
        this.matchCount > this.messages.length && quiet(`, the last ${this.messages.length} shown`), ' ', h('span', { class: 'bad' }, this.trouble)),
      bar(share, `${percent} searched`),
      this.next !== null && (this.running ? button('Stop', this.stop, 'search') : button(next, this.run, 'search')))
  }
}
