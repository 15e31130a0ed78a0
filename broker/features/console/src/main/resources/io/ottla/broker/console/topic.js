// The page of a topic: messages, sending, history, partitions and settings.
'use strict'

/** The broker gives all viewers the same answer for up to this time. */
const KEPT_MS = 5000

/** Slower producers without keys stay with one partition for seconds, and fewer data may be a few of their batches. */
const ENOUGH = { recordsPerS: 1000, sizeBytes: 100000, endOffset: 1000 }

/** A hot partition has this many times the average of the others. */
const HOT_FACTOR = 3

/** The status of a message that fits no schema of its topic. */
const NEEDS_SCHEMA = 409

const NO_MESSAGES = { messages: [], problems: [], older: [], newer: [] }

const placeOf = message => `${message.partition}:${message.offset}`
const isPartial = found => found.older.length > 0 || found.newer.length > 0 || found.problems.length > 0 || Boolean(found.next)
const canSendTo = topic => writes !== 'none' && mayOnTopic(topic, 'WRITE')

/** The record of a letter without a copy is read from its topic. */
const canSendBack = ({ deadLetterOf: source, key, value }) => source && canSendTo(source.topic) && (key !== null || value !== null || mayOnTopic(source.topic, 'READ'))

const choices = (all, text, chosen) => [h('option', { value: '' }, text), all.map(it => h('option', { value: it.partition, selected: String(it.partition) === chosen }, it.partition))]

function preview ({ value, deadLetterOf }, view) {
  if (value === null && deadLetterOf) return h('i', { class: 'quiet' }, `dead letter of ${deadLetterOf.topic} ${placeOf(deadLetterOf)}`)
  return payloadLine(value, view)
}

/** The partitions that have far more than the others, and their share: of the recent records, or else of the data. */
function skewOf (partitions) {
  const by = (field, what, isEnough) => {
    const all = sum(partitions, one => one[field])
    const hot = partitions.filter(one => isEnough(one) && one[field] * (partitions.length - 1) > HOT_FACTOR * (all - one[field]))
    return { hot, share: `${Math.round(100 * sum(hot, one => one[field]) / all)} % of the ${what}` }
  }
  const recent = by('recordsPerS', 'records', one => one.recordsPerS >= ENOUGH.recordsPerS)
  return recent.hot.length > 0 ? recent : by('sizeBytes', 'data', one => one.sizeBytes >= ENOUGH.sizeBytes && one.endOffset >= ENOUGH.endOffset)
}

/** The offsets of each partition in the bucket and on the disk. Empty if the topic is not tiered. */
function tiers (it) {
  const seesSizes = it.sizeBytes !== null
  const range = (first, last) => (first === null || last === null || last < first ? quiet('–') : `${whole.format(first)} to ${whole.format(last)}`)
  const ofLeader = show => row => (row.remote ? show(row.remote) : quiet(row.leader < 0 ? 'no leader' : `see broker ${row.leader}`))
  const uploads = ({ problem, waitingBytes, waitingMs }) => (problem ? h('span', { class: 'warning' }, plain(problem))
    : waitingBytes > 0 ? `${bytes(waitingBytes)} waiting for ${span(waitingMs)}` : quiet('none waiting'))
  return h('div', null, it.tiers ? section('Tiers', table([
    ['Partition', row => row.partition, 'number'],
    ['Remote offsets', row => range(row.startOffset, row.lastRemoteOffset)], seesSizes && ['Remote size', ofLeader(remote => bytes(remote.sizeBytes)), 'number'],
    ['Local offsets', row => range(row.localStartOffset, row.endOffset - 1)], seesSizes && ['Local size', row => known(row.sizeBytes, bytes), 'number'],
    seesSizes && ['Uploads', ofLeader(uploads)]
  ], it.tiers.map((row, index) => ({ ...it.partitions[index], ...row })), row => row.partition)) : null)
}

/** The state, the lag and the faults of a mirror. Empty for any other topic. */
function mirror ({ mirror: it, partitionCount }) {
  if (!it) return h('div')
  const warning = (...text) => h('p', { class: 'warning' }, text)
  return h('div', null, section('Mirror',
    figures(['Source', it.source], ['State', `${it.state}, read-only`],
      ['Lag', it.lag === null ? quiet('unknown') : `${some(it.lag, 'record')}, ${span(it.lagMs)}`]),
    it.problems.map(one => warning(`Partition ${one.partition}: `, plain(one.problem))),
    it.problemCount > it.problems.length && warning(`And ${some(it.problemCount - it.problems.length, 'more partition')}`),
    it.reportCount < partitionCount &&
      warning(`No report for ${some(partitionCount - it.reportCount, 'partition')}: the leader is missing, or lacks the source's settings`)))
}

class Topic {
  encodings = []
  facts = {}
  last = new LastAction()
  form = new SendForm(read => this.post(read))

  /** The messages in the list. They stay while others are asked for, which makes them outdated. */
  found = NO_MESSAGES
  isOutdated = true

  /** The places of the messages that the user has opened. Only these get colours in full, since the page is drawn each second. */
  opened = new Set()

  /** The search through the whole topic, whose matches take the place of the messages. Null if there is none. */
  scan = null

  /** @param link the query of a link to a search */
  constructor (name, link = new URLSearchParams()) {
    const address = `topics/${part(name)}`
    Object.assign(this, { title: name, address, path: () => address, ends: '', isSettled: false, readAt: 0, settingsAt: 0, wishes: 0 })
    this.search = new HotSearch(`${address}/hot`)
    this.history = new HistoryGraphs(`${address}/history`)
    this.views = viewsOf(name)
    this.wanted = { ...wantedIn(link), follow: true }
    this.turn = String(new URLSearchParams([...link].filter(([name]) => name === 'before' || name === 'after')))
    this.isScanDue = link.has('all')
  }

  resources = () => [this.title, ...this.found.messages.flatMap(message => message.deadLetterOf?.topic ?? [])].map(name => ['topic', name])
  may = (...operations) => mayOnTopic(this.title, ...operations)
  canSend = () => canSendTo(this.title) && !this.latest.internal && !this.latest.mirror

  /** Asks for the settings now and then, and for messages if there may be new ones. */
  async add (it) {
    this.latest = it
    // A topic that was deleted and created again has another id, and other messages at the same offsets.
    if (it.id !== this.id) {
      this.leave()
      this.last.clear()
      if (this.id !== undefined) Object.assign(this, { turn: '', found: NO_MESSAGES })
      Object.assign(this, { id: it.id, isOutdated: true, wishes: this.wishes + 1, settingsAt: 0, complete: new Map() })
      if (this.history) this.history.askedAt = 0
      if (this.wanted.partition >= it.partitionCount) this.wanted.partition = ''
    }
    if (String(it.subjects ?? []) !== String(this.subjects)) this.settingsAt = 0
    this.subjects = it.subjects ?? []
    if (areSettingsDue(this.settingsAt)) {
      if (hasSchemas && this.canSend()) this.encodings = (await ask(`${this.address}/encodings`)).encodings
      Object.assign(this, { facts: await factsOf(this.title, this.id), settingsAt: Date.now() })
    }
    await this.history?.renew()
    // A change may have deleted the messages that are shown.
    if (this.changedAt !== changedAt) {
      this.leave()
      Object.assign(this, { changedAt, isOutdated: true })
    }
    if (this.isScanDue && page === this && this.may('READ')) this.searchAll()
    if (this.scan) return
    // New messages would push one that is being read out of sight.
    const isReading = () => main.querySelector('.message[open]') !== null
    const follows = this.wanted.follow && this.wanted.from === 'newest' && this.turn === '' && !isReading()
    const ends = it.partitions.map(one => one.endOffset).join()
    // A kept answer may lack the newest messages. Later, retention deletes messages without changing the ends.
    const isOld = Date.now() > this.readAt + (this.isSettled ? 15 * INTERVAL_MS : KEPT_MS)
    if (this.isOutdated || (follows && ((ends !== this.ends && !this.found.refused) || isOld))) {
      const isSettled = !this.isOutdated && ends === this.ends
      const { wishes } = this
      const found = await this.read()
      // Meanwhile, the user may have asked for something else, or opened a message.
      if (wishes === this.wishes && (this.isOutdated || !isReading())) Object.assign(this, { found, isOutdated: false, ends, isSettled, readAt: Date.now() })
    }
  }

  /** @param turn the places before or after which the messages lie, once the user has paged */
  query (turn = '') {
    const { wanted } = this
    // The broker keeps answers by their address. With the id, it gives none about a deleted topic of the same name.
    const query = { id: this.id, partition: wanted.partition, find: wanted.find, where: wanted.where }
    if (turn !== '') return `${parameters(query)}&${turn}`
    if (wanted.from !== 'newest') query[wanted.from] = (wanted.from === 'time' ? Date.parse(wanted.at) : wanted.at) || 0
    return parameters(query)
  }

  async read () {
    const [query, isSearch] = [this.query(this.turn), Boolean(this.wanted.find || this.wanted.where)]
    return { ...await this.messages(query), query, isSearch }
  }

  /** A wrong condition, or the lack of a right, leaves the rest of the page as it is. */
  messages (query) {
    if (!this.may('READ')) return { ...NO_MESSAGES, problems: ['You may not read the messages of this topic.'], refused: true }
    return ask(`${this.address}/messages?${query}`).catch(failure => {
      if (failure.status !== 400 && failure.status !== 403) throw failure
      return { ...NO_MESSAGES, problems: [failure.message], refused: failure.message }
    })
  }

  searchAll = () => {
    this.leave()
    this.last.clear()
    Object.assign(this, { turn: '', wishes: this.wishes + 1, isOutdated: false, isScanDue: false })
    this.found = this.scan = new TopicSearch(`${this.address}/search?${this.query()}`, redraw)
    this.showInAddress()
    this.scan.run()
  }

  showInAddress () {
    const query = [linkQuery(this.wanted, this.scan !== null), this.turn].filter(Boolean).join('&')
    if (page === this) history.replaceState(null, '', `#/${this.address}?${query}`.replace(/\?$/, ''))
  }

  /** Ends the search through the whole topic. */
  leave () {
    this.scan?.abort()
    this.scan = null
  }

  look (turn) {
    this.leave()
    Object.assign(this, { turn, isOutdated: true, wishes: this.wishes + 1 })
    this.showInAddress()
    redraw()
    refresh()
  }

  change = event => {
    this.wanted[event.target.name] = event.target.type === 'checkbox' ? event.target.checked : event.target.value
    this.wanted.at = event.target.name === 'from' ? '' : this.wanted.at
    this.last.clear()
    this.look('')
  }

  /** Chooses a value in a field of the search, as the user would. */
  select (name, value) {
    const target = main.querySelector(`[name=${name}]`)
    if (!target) return
    target.value = value
    this.change({ target })
    target.scrollIntoView({ block: 'center' })
  }

  choose = partition => this.select('partition', this.wanted.partition === String(partition) ? '' : partition)

  /** @param read returns the `query` and the `body` of the request. Plain bytes call it anew, since the user may have edited the form */
  post (read, plainBytes = '') {
    return this.last.run(async () => {
      const { query, body } = read()
      const sent = JSON.parse(await post(`${this.address}/messages?${query}${plainBytes}`, body).finally(() => page === this && !this.scan && this.look(this.turn)))
      return [sent.topic
        ? ['Sent back as ', messageLink(sent), sent.fromCopy && ", from the letter's copy, which lacks the record's headers"]
        : `Stored in partition ${sent.partition} at offset ${whole.format(sent.offset)}`,
      sent.doubts && ['. ', h('span', { class: 'warning' }, plain(sent.doubts.join(' ')))]]
    }, {
      busy: 'Sending…',
      silence: 'The broker did not respond. The message may have been stored: look before you send it again.',
      remedy: failure => failure.status === NEEDS_SCHEMA && button('Send as plain bytes', () => this.post(read, '&plain'))
    })
  }

  edit (message) {
    this.last.clear()
    this.form.edit(message)
  }

  /** A search that is only typed begins when its field loses the focus. So the list may not have its matches yet. */
  save = () => this.last.run(async () => {
    const found = this.isOutdated ? await this.read() : this.found
    if (found.messages.length === 0) throw wrongInput('Nothing was saved: the search has found no message')
    return [await saveMessages(this.title, found.messages, this.readWhole), isPartial(found) && ' They are from a part of the topic.']
  }, { busy: 'Saving…' })

  readWhole = async message => {
    const answer = await ask(`${this.address}/messages?id=${this.id}&partition=${message.partition}&offset=${message.offset}&limit=1&bytes=1048576`)
    return answer.messages.find(one => one.offset === message.offset)
  }

  showAll (message) {
    return this.last.run(async () => {
      const found = await this.readWhole(message)
      if (!found) return `Message ${placeOf(message)} can no longer be read`
      this.complete.set(placeOf(message), found)
    })
  }

  again (message) {
    if (confirm(`Send message ${placeOf(message)} once more, to partition ${message.partition}?`)) this.post(() => ({ query: `again=${placeOf(message)}` }))
  }

  back (message) {
    const { topic, partition } = message.deadLetterOf
    if (confirm(`Send this record back to ${topic}, partition ${partition}? All groups that read the topic get it.`)) this.post(() => ({ query: `back=${placeOf(message)}&once` }))
  }

  /** Marks a key or value that is decoded, perhaps wrongly, or that is shown as it is stored where others are decoded. All may look like JSON. */
  schemaMark (message, name, view) {
    const hasSchema = this.subjects.some(subject => subject.endsWith(`-${name}`)) || this.found.messages.some(other => other[name]?.schema)
    const it = message[name]
    if (it?.decoded?.doubt) return h('span', { class: 'mark warning' }, `${name} in doubt`)
    if (it?.decoded) return view === 'auto' && h('span', { class: 'mark quiet', title: `${nameOf(it.schema.subject)}, version ${it.schema.version}` }, `${name} decoded`)
    return hasSchema && it !== null && h('span', { class: 'mark warning' }, namesSchema(it) ? `${name} not decoded` : `${name} without schema`)
  }

  showMessage (message, open = false) {
    const { Keys, Values, Headers } = this.views
    const isPart = message.moreHeaders > 0 || inView(message.key, Keys)?.cut || inView(message.value, Values)?.cut
    const hasMore = isPart && !this.complete.has(placeOf(message))
    const isOpen = open || this.opened.has(placeOf(message))
    const ontoggle = event => {
      this.opened[event.target.open ? 'add' : 'delete'](placeOf(message))
      redraw()
    }
    return h('details', { class: 'message', open, 'data-key': `message ${this.id} ${placeOf(message)}`, ontoggle: open ? null : ontoggle },
      h('summary', null,
        h('time', null, time(message.time)), h('span', { class: 'place' }, `${message.partition}:${message.offset}`),
        this.schemaMark(message, 'key', Keys), this.schemaMark(message, 'value', Values),
        h('span', { class: 'key foreign' }, message.key === null ? null : payloadLine(message.key, Keys)),
        h('span', { class: 'value foreign' }, preview(message, Values))),
      h('div', null, message.key !== null && [quiet('Key'), schemaNote(message.key), fullPayload(message.key, Keys, isOpen), quiet('Value')], schemaNote(message.value)),
      fullPayload(message.value, Values, isOpen),
      message.headers.length === 0 ? null : table([['Header', header => [plain(header.name), cutMark(header)]],
        ['Value', header => headerValue(header.value, Headers)]],
        message.headers, header => message.headers.indexOf(header)),
      message.deadLetterOf && h('p', null, 'By its headers, this is the dead letter of ', messageLink(message.deadLetterOf)),
      h('p', { class: 'none' }, isPart && !hasMore && 'The console shows only a part of this message. A consumer can read all of it.'),
      h('p', { class: 'actions' },
        canSendBack(message) && button('Send back', () => this.back(message)),
        hasMore ? button(`Show all ${bytes(sum([message.key, message.value], it => it?.bytes ?? 0))}`, () => this.showAll(message)) : null,
        this.canSend() && button('Send again', () => this.again(message)), this.canSend() && canEdit(message) ? button('Edit and send', () => this.edit(message)) : null))
  }

  showFilter (it) {
    const { wanted, change, found: { messages } } = this
    return h('form', { role: 'search', onsubmit: event => event.preventDefault() },
      h('label', null, 'Find', h('input', { name: 'find', value: wanted.find, type: 'search', placeholder: 'text in messages', onchange: change })),
      field('Where', { name: 'where', value: wanted.where, placeholder: 'value.customer.id = 17', onchange: change }),
      h('label', null, 'Partition', h('select', { name: 'partition', onchange: change }, choices(it.partitions, 'all', wanted.partition))),
      h('label', null, 'From', h('select', { name: 'from', onchange: change }, options({ newest: 'the newest', time: 'a time', offset: 'an offset' }, wanted.from))),
      h('label', { 'data-key': wanted.from }, {
        newest: [h('input', { name: 'follow', type: 'checkbox', checked: wanted.follow, onchange: change }), 'follow'],
        time: [`Time in ${TIME_ZONE}`, h('input', { name: 'at', type: 'datetime-local', value: wanted.at, step: 1, onchange: change })],
        offset: ['Offset', h('input', { name: 'at', type: 'number', value: wanted.at, min: 0, onchange: change })]
      }[wanted.from]),
      h('div', { class: 'actions' }, button('Search the whole topic', this.searchAll), button('Copy link', () => this.last.run(copyLink)),
        messages.length > 0 && button(`Save ${some(messages.length, 'message')}`, this.save, 'Save')))
  }

  showSending = it => this.form.show(it.partitions, this.encodings)

  /** Says how much a search has covered. */
  showExtent () {
    const { found, found: { messages, searched } } = this
    if (this.scan || found.refused || searched === undefined || (searched === 0 && found.problems.length > 0)) return null
    if (!found.isSearch || (searched === 0 && !isPartial(found))) return messages.length === 0 && 'No messages here'
    return isPartial(found)
      ? h('span', { class: 'warning' }, `Found ${some(messages.length, 'message')} in a part of the topic. To find all, search the whole topic.`)
      : `Found ${messages.length} of all ${some(searched, 'message')}${this.wanted.partition === '' ? '' : ` in partition ${this.wanted.partition}`}`
  }

  showPaging () {
    const { found: { older, newer } } = this
    const paging = (text, onclick) => Object.assign(button(text, onclick), { className: 'paging' })
    const turnTo = (name, places) => () => {
      this.last.clear()
      this.look(places.map(place => `${name}=${placeOf(place)}`).join('&'))
    }
    return h('p', { class: 'actions' }, older.length > 0 && paging('Older', turnTo('before', older)), newer.length > 0 && paging('Newer', turnTo('after', newer)),
      (this.turn !== '' || this.scan || this.wanted.from !== 'newest') && button('Newest', () => this.select('from', 'newest')))
  }

  showPartitions (it) {
    // Without traffic, the sizes show which partition gets more than its share.
    const weight = one => (it.recordsPerS > 0 ? one.recordsPerS : one.sizeBytes ?? (recordsIn(one, this.facts) || 0))
    const most = Math.max(highestOf(it.partitions.map(weight)), Number.MIN_VALUE)
    const { hot, share } = skewOf(it.partitions)
    const ailing = it.partitions.filter(one => one.leader < 0 || one.inSync.length < one.replicas.length)
    const names = hot.length > 3 ? `${hot.length} partitions` : `${hot.length === 1 ? 'Partition' : 'Partitions'} ${hot.map(one => one.partition).join(', ')}`
    return section('Partitions',
      hot.length === 0 ? null : h('p', { class: 'warning' }, `${names}: ${share}`),
      it.partitions.length === 1 ? null : h('div', { class: it.partitions.length > 50 ? 'columns many' : 'columns', hidden: most === Number.MIN_VALUE }, it.partitions.map(one => {
        const size = one.sizeBytes === null ? '' : `, ${bytes(one.sizeBytes)}`
        const text = `Partition ${one.partition}: ${perS(one.recordsPerS)}${size}`
        return h('button', { type: 'button', class: hot.includes(one) ? 'hot' : null, title: text, 'aria-label': text,
          'aria-pressed': String(this.wanted.partition === String(one.partition)), onclick: () => this.choose(one.partition) },
        h('svg', { viewBox: '0 0 1 100', preserveAspectRatio: 'none' }, h('rect', { width: 1, height: 100, y: 100 - 100 * weight(one) / most })), one.partition)
      })),
      h('details', null, h('summary', { class: ailing.length > 0 ? 'warning' : null }, ailing.length > 0
        ? `${some(ailing.length, 'partition')} without a leader, or with a replica that is missing or behind`
        : `${some(it.partitions.length, 'partition')}, all replicas in sync`),
      table([['Partition', one => one.partition], ['Records', one => perS(one.recordsPerS), 'number'], it.sizeBytes !== null && ['Size', one => known(one.sizeBytes, bytes), 'number'],
        ['End offset', one => (one.endOffset < 0 ? quiet('unknown') : whole.format(one.endOffset)), 'number'],
        ['Leader', one => (one.leader < 0 ? h('span', { class: 'bad' }, 'none') : one.leader), 'number'],
        ['In sync', one => `${one.inSync.length} of ${one.replicas.length}`, 'number']], it.partitions, one => one.partition)))
  }

  offers (it) {
    const isOrdinary = !it.internal && !this.title.startsWith('__') && this.title !== '_schemas'
    const mayDelete = isOrdinary && this.may('DELETE') && !isProtected(this.facts)
    return [
      this.may('READ') && lettersButton(this.title, this.found.messages),
      this.may('READ') && this.search.button(),
      this.may('ALTER_CONFIGS', 'DESCRIBE_CONFIGS') && offer('Change a setting', () => settingChange(this.address, this.title)),
      isOrdinary && !it.mirror && [
        hasSchemas && this.may('WRITE') && offer('Register a schema', () => schemaRegistration(`${this.title}-value`)),
        this.may('ALTER') && offer('Add partitions', () => topicGrowth(it)),
        mayDelete && policiesOf(this.facts).includes('delete') && offer('Empty topic', () => topicEmptying(it))],
      mayDelete && offer('Delete topic', () => topicDeletion(it))
    ]
  }

  show (it) {
    const { found, facts } = this
    return [
      head(this.title, this.offers(it)),
      figures(['Records', recordCount(it, facts)], ['Records in', perS(it.recordsPerS)], sizeFigure(it),
        facts.retention && ['Retention', retentionOf(facts)], ['Read by', readers(it, it)],
        ...(it.subjects?.length > 0 ? [['Subjects', h('ul', null, it.subjects.map(name => h('li', null, subjectLink(name))))]] : [])),
      groupsMissing(it),
      this.search.show(),
      mirror(it),
      section('Messages', this.may('READ') && [this.showFilter(it), viewChoice(this.views)], this.canSend() && this.showSending(it),
        this.last.show(),
        h('div', null, this.scan?.show()),
        h('p', { class: 'none' }, this.showExtent()),
        h('div', null, found.problems.map(problem => h('p', { class: 'warning' }, problem))),
        h('p', { class: found.withoutField === found.searched ? 'warning' : 'none' }, found.withoutField > 0 &&
          `A field of the condition is missing, or cannot be decoded, in ${some(found.withoutField, 'message')}`),
        // Another page of messages is another element, which begins at its top.
        h('div', { 'aria-busy': String(this.isOutdated) }, h('div', { class: 'messages many', 'data-key': found.query ?? 'search' },
          found.messages.map(message => this.showMessage(this.complete.get(placeOf(message)) ?? message)))),
        this.showPaging()),
      this.history.show(),
      this.showPartitions(it),
      tiers(it),
      topicUsers(this.title, facts),
      facts.settings && settingsSection(facts.settings)
    ]
  }
}

/** The page of one message, to which other pages link. */
class Message extends Topic {
  constructor (name, partition, offset) {
    super(name)
    this.place = { partition: Number(partition), offset: Number(offset) }
    this.wanted.follow = false
    this.history = null
  }

  /** The address of this page has no search. */
  showInAddress () {}

  read () {
    return this.messages(parameters({ id: this.id, ...this.place, limit: 1 }))
  }

  show (it) {
    const { found, place } = this
    const [message] = found.messages
    return [
      h('h1', null, topicLink(this.title), ' ', quiet(placeOf(place))),
      viewChoice(this.views),
      h('div', null, found.problems.map(problem => h('p', { class: 'warning' }, problem)),
        found !== NO_MESSAGES && found.problems.length === 0 && message?.offset !== place.offset && h('p', { class: 'warning' }, 'There is no message at this offset.', message && ' This is the next one.')),
      h('div', { class: 'messages' }, message && this.showMessage(this.complete.get(placeOf(message)) ?? message, true)),
      h('p', null, message && ['Next: ', messageLink({ ...place, topic: this.title, offset: message.offset + 1 })]),
      this.canSend() && this.showSending(it),
      this.last.show()
    ]
  }
}
