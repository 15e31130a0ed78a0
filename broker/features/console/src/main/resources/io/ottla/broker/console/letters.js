// The dead letters of a topic: their errors, and their replay. The broker does the work in steps, which this page adds up.
'use strict'

const CAUSES_MAX = 200
const LETTER_TOPIC = /^(?!ottla-replay\.)(.*[._-])?(dlq|dlt|dead)([._-]|$)/i

const JOB_WORDS = {
  count: { busy: 'Counting…' },
  preview: { busy: 'Making the preview…' },
  replay: { busy: 'Replaying. Keep this page open…', silence: 'The broker did not respond. Make a new preview to go on: no letter is sent twice.' }
}

const lettersButton = (topic, messages) => (LETTER_TOPIC.test(topic) || messages.some(message => message.deadLetterOf)) &&
  button('Errors and replay', () => goTo(`#/letters/${part(topic)}`))

/** Joins the rows that have the same key. */
const joinedRows = (rows, keyOf, join) => [...Map.groupBy(rows, keyOf).values()].map(same => same.reduce(join))
const withCounts = (one, other) => ({ ...one, count: one.count + other.count })
const remarksOf = (one, other) => ({ notes: [...new Set([...one.notes, ...other.notes])], problems: [...one.problems, ...other.problems].slice(0, 10) })

const causeOf = row => JSON.stringify([row.error, row.source, row.group])
const routeOf = row => JSON.stringify([row.source, row.target])

const joinedLists = (one, other) => ({
  ...remarksOf(one, other),
  errors: joinedRows([...one.errors, ...other.errors], causeOf, (first, second) =>
    ({ ...second.newestTime >= first.newestTime ? second : first, waiting: first.waiting + second.waiting, replayed: first.replayed + second.replayed }))
})

const joinedReports = (one, other) => ({
  ...one,
  ...remarksOf(one, other),
  routes: joinedRows([...one.routes, ...other.routes], routeOf, withCounts),
  left: joinedRows([...one.left, ...other.left], row => row.reason, withCounts),
  replayedBefore: one.replayedBefore + other.replayedBefore
})

const foreignText = text => (text === '' ? quiet('–') : h('span', { class: 'foreign' }, plain(text)))
const remarks = ({ notes, problems }) => h('div', null, [...notes, ...problems].map(text => h('p', { class: 'warning' }, 'Note: ', plain(text))))
const lettersIn = report => sum(report.routes, route => route.count)

class Letters {
  /** The work in progress: 'count', 'preview' or 'replay'. Null if there is none. */
  job = null
  isStopping = false
  list = null

  /** The preview with its wish, or the result of the replay. */
  report = null
  wish = null
  last = new LastAction()
  lastCount = new LastAction()

  constructor (name) {
    const address = `topics/${part(name)}`
    Object.assign(this, { title: name, address, path: () => address, resources: () => [['topic', name]] })
  }

  add (it) {
    if (it.id === this.id || this.job) return
    Object.assign(this, { id: it.id, report: null })
    this.count()
  }

  leave = () => { this.isStopping = true }

  /** Takes steps until the broker names no next one. Returns false if they have failed, or the user has stopped them. */
  async work (job, step) {
    Object.assign(this, { job, isStopping: false })
    let next
    await (job === 'count' ? this.lastCount : this.last).run(async () => {
      while ((next = await step(next)) !== null) {
        if (this.isStopping) return 'Stopped'
        redraw()
      }
    }, JOB_WORDS[job])
    this.job = null
    return next === null
  }

  count = async () => {
    this.list = { errors: [], notes: [], problems: [] }
    const isComplete = await this.work('count', async next => {
      const found = await ask(`${this.address}/letters?${parameters({ next })}`)
      this.list = joinedLists(this.list, found)
      return found.next
    })
    this.list = { ...this.list, isComplete }
    redraw()
  }

  /** Returns true if it has reached the end. */
  walk (job, path, fields) {
    this.report = null
    return this.work(job, async next => {
      const { id, ends } = this.report ?? {}
      const step = JSON.parse(await post(path, JSON.stringify({ id, ends, ...fields, next })))
      this.report = this.report ? joinedReports(this.report, step) : step
      return step.next
    })
  }

  preview = async event => {
    event?.preventDefault()
    if (this.job) return
    const typed = [...new FormData(main.querySelector('form'))].filter(([, value]) => value.trim() !== '')
    const readers = { since: Date.parse, until: Date.parse, rate: Number, maxReplays: Number, to: text => text.trim(), source: text => text.trim() }
    this.wish = Object.fromEntries(typed.map(([name, value]) => [name, (readers[name] ?? unmarked)(value)]))
    if (!await this.walk('preview', `${this.address}/replay`, this.wish) || this.wish === null) this.report = null
    redraw()
  }

  /** A preview is about the form as it was. */
  dropPreview = () => {
    this.wish = null
    if (this.job === 'preview' || this.report?.applied !== false) return
    this.report = null
    redraw()
  }

  choose (row) {
    const { elements } = main.querySelector('form')
    for (const name of ['error', 'source', 'group']) elements[name].value = plain(row[name])
    elements.error.focus()
    this.preview()
  }

  replay = async () => {
    if (this.job) return
    const { id, ends, routes } = this.report
    await this.walk('replay', `${this.address}/replay?apply`, { ...this.wish, id, ends, sources: routes.map(route => route.source) })
    if (page === this) await this.count()
  }

  placeLink (place, text) {
    return h('a', { href: `#/topics/${part(this.title)}/${place}` }, text)
  }

  showErrors () {
    const errors = this.list.errors.toSorted((one, other) => other.waiting - one.waiting)
    return [
      table([
        ['Error', row => [foreignText(row.error), row.message && [h('br'), quiet(foreignText(row.message))]]],
        ['Source', row => foreignText(row.source)], ['Group', row => foreignText(row.group)],
        ['Waiting', row => whole.format(row.waiting), 'number'], ['Replayed', row => whole.format(row.replayed), 'number'],
        [`Newest, in ${TIME_ZONE}`, row => this.placeLink(row.newest, time(row.newestTime))],
        writes !== 'none' && ['Replay', row => row.waiting > 0 && h('button', { type: 'button', disabled: this.job !== null, onclick: () => this.choose(row) }, 'Choose')]
      ], errors.slice(0, CAUSES_MAX), causeOf, this.list.isComplete ? 'No letters' : ''),
      h('p', { class: 'none' }, errors.length > CAUSES_MAX && `And ${some(errors.length - CAUSES_MAX, 'more error')}. `,
        this.list.isComplete === false && 'The count is incomplete.'),
      remarks(this.list)
    ]
  }

  showForm () {
    const input = (text, name, more) => h('label', null, text, h('input', { name, autocomplete: 'off', spellcheck: 'false', ...more }))
    return h('form', { onsubmit: this.preview, oninput: this.dropPreview },
      input('Error contains', 'error'), input('Source topic', 'source'), input('Group or connector', 'group'),
      input('Condition', 'where', { placeholder: 'value.total > 100' }),
      input(`Since, in ${TIME_ZONE}`, 'since', { type: 'datetime-local' }), input(`Before, in ${TIME_ZONE}`, 'until', { type: 'datetime-local' }),
      input('Send to', 'to', { placeholder: 'the source' }),
      input('Letters a second', 'rate', { type: 'number', min: 1, placeholder: 'no limit' }),
      input('Replays of one record', 'maxReplays', { type: 'number', min: 1, placeholder: 3 }),
      h('button', { disabled: this.job !== null }, 'Preview'))
  }

  showReport (report) {
    const count = some(lettersIn(report), 'letter')
    const isOffered = !report.applied && this.wish !== null && this.job === null && lettersIn(report) > 0
    return [
      h('h3', null, report.applied ? `Replayed ${count}` : `Would replay ${count}`),
      report.routes.length > 0 && table([['Source', row => foreignText(row.source)], ['Target', row => topicLink(row.target)],
        ['Letters', row => whole.format(row.count), 'number']], report.routes, routeOf),
      report.replayedBefore > 0 && h('p', null, `Skips ${some(report.replayedBefore, 'letter')} that a replay has sent before.`),
      report.left.map(one => h('p', { class: 'warning' }, `Leaves ${some(one.count, 'letter')}, the first at `, this.placeLink(one.first, one.first),
        `: ${plain(one.reason)}`, one.detail && ` (${plain(one.detail)})`)),
      remarks(report),
      isOffered && [h('p', null, 'Check the topics, since any producer can forge a letter. All groups that read a target get its records.'),
        h('p', { class: 'actions' }, h('button', { type: 'button', class: 'main', onclick: this.replay }, `Replay ${count}`))]
    ]
  }

  show () {
    return [
      head(['Dead letters in ', topicLink(this.title)], this.job ? button('Stop', this.leave) : button('Count again', this.count)),
      section('Errors', this.lastCount.show(), this.showErrors()),
      writes !== 'none' && section('Replay', this.showForm(), this.last.show(), h('div', null, this.report && this.showReport(this.report)))
    ]
  }
}
