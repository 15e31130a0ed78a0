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

const placeOf = message => `${message.partition}:${message.offset}`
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
  chosenEncodings = {}
  facts = {}

  /** The places of the messages that the user has opened. Only these get colours in full, since the page is drawn each second. */
  opened = new Set()

  /** The search through the whole topic, whose matches take the place of the messages. Null if there is none. */
  scan = null

  /** @param link the query of a link to a search */
  constructor (name, link = new URLSearchParams()) {
    const address = `topics/${part(name)}`
    Object.assign(this, { title: name, address, path: () => address, ends: '', isSettled: false, readAt: 0, settingsAt: 0, wishes: 0, notice: '' })
    this.search = new HotSearch(`${address}/hot`)
    this.history = new HistoryGraphs(`${address}/history`)
    this.views = viewsOf(name)
    this.wanted = { ...wantedIn(link), follow: true }
    this.isScanDue = link.has('all')
  }

  resources = () => [this.title, ...this.found?.messages.flatMap(message => message.deadLetterOf?.topic ?? []) ?? []].map(name => ['topic', name])
  may = (...operations) => mayOnTopic(this.title, ...operations)
  canSend = () => canSendTo(this.title) && !this.latest.internal && !this.latest.mirror

  /** Asks for the settings now and then, and for messages if there may be new ones. */
  async add (it) {
    this.latest = it
    // A topic that was deleted and created again has another id, and other messages at the same offsets.
    if (it.id !== this.id) {
      this.leave()
      Object.assign(this, { id: it.id, before: [], found: null, wishes: this.wishes + 1, settingsAt: 0, complete: new Map(), notice: '' })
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
      Object.assign(this, { changedAt, found: null })
    }
    if (this.isScanDue && page === this && this.may('READ')) this.searchAll()
    if (this.scan) return
    // New messages would push one that is being read out of sight.
    const isReading = () => main.querySelector('.message[open]') !== null
    const follows = this.wanted.follow && this.wanted.from === 'newest' && this.before.length === 0 && !isReading()
    const ends = it.partitions.map(one => one.endOffset).join()
    // A kept answer may lack the newest messages. Later, retention deletes messages without changing the ends.
    const isOld = Date.now() > this.readAt + (this.isSettled ? 15 * INTERVAL_MS : KEPT_MS)
    if (this.found === null || (follows && ((ends !== this.ends && !this.found.refused) || isOld))) {
      const isSettled = this.found !== null && ends === this.ends
      const { wishes } = this
      const found = await this.read()
      // Meanwhile, the user may have asked for something else, or opened a message.
      if (wishes === this.wishes && (this.found === null || !isReading())) Object.assign(this, { found, ends, isSettled, readAt: Date.now() })
    }
  }

  query () {
    const { wanted } = this
    // The broker keeps answers by their address. With the id, it gives none about a deleted topic of the same name.
    const query = { id: this.id, partition: wanted.partition, find: wanted.find, where: wanted.where }
    if (wanted.from !== 'newest' && this.before.length === 0) {
      query[wanted.from] = (wanted.from === 'time' ? Date.parse(wanted.at) : wanted.at) || 0
    }
    return parameters(query)
  }

  read () {
    const places = this.before.map(place => `&before=${placeOf(place)}`).join('')
    return this.messages(this.query() + places)
  }

  /** A wrong condition, or the lack of a right, leaves the rest of the page as it is. */
  messages (query) {
    if (!this.may('READ')) return { messages: [], problems: ['You may not read the messages of this topic.'], older: [], refused: true }
    return ask(`${this.address}/messages?${query}`).catch(failure => {
      if (failure.status !== 400 && failure.status !== 403) throw failure
      return { messages: [], problems: [failure.message], older: [], refused: failure.message }
    })
  }

  searchAll = () => {
    this.leave()
    Object.assign(this, { before: [], wishes: this.wishes + 1, notice: '', isScanDue: false })
    this.found = this.scan = new TopicSearch(`${this.address}/search?${this.query()}`, this.redraw)
    this.showInAddress()
    this.scan.run()
  }

  showInAddress () {
    if (page === this) history.replaceState(null, '', `#/${this.address}?${linkQuery(this.wanted, this.scan !== null)}`.replace(/\?$/, ''))
  }

  /** Shows the notice that a task returns, or its failure. */
  async tell (task) {
    this.notice = await task.catch(failure => h('span', { class: 'warning' }, plain(explain(failure))))
    this.redraw()
  }

  /** Shows a change of the page's own state, without asking the broker. */
  redraw = () => { page === this && this.found && draw(this.show(this.latest)) }

  /** Ends the search through the whole topic. */
  leave () {
    this.scan?.abort()
    this.scan = null
  }

  look (before) {
    this.leave()
    Object.assign(this, { before, found: null, wishes: this.wishes + 1 })
    this.showInAddress()
    refresh()
  }

  change = event => {
    this.wanted[event.target.name] = event.target.type === 'checkbox' ? event.target.checked : event.target.value
    this.wanted.at = event.target.name === 'from' ? '' : this.wanted.at
    this.look([])
  }

  choose (partition) {
    const select = main.querySelector('[name=partition]')
    if (!select) return
    select.value = select.value === String(partition) ? '' : partition
    this.change({ target: select })
    select.scrollIntoView({ block: 'center' })
  }

  async post (query, body) {
    try {
      const sent = JSON.parse(await post(`${this.address}/messages?${query}`, body))
      this.notice = sent.topic
        ? ['Sent back as ', messageLink(sent), sent.fromCopy && ", from the letter's copy, which lacks the record's headers"]
        : `Stored in partition ${sent.partition} at offset ${whole.format(sent.offset)}`
      if (sent.doubts) this.notice = [this.notice, '. ', h('span', { class: 'warning' }, plain(sent.doubts.join(' ')))]
    } catch (failure) {
      this.notice = h('span', { class: 'warning' }, plain(explain(failure, 'The broker did not respond. The message may have been stored')))
      if (failure.status === NEEDS_SCHEMA) {
        this.refused = { query, body }
        this.notice = [this.notice, ' ', button('Send as plain bytes', this.sendPlain)]
      }
    }
    this.scan ? this.redraw() : this.look(this.before)
  }

  sendPlain = () => {
    const { refused } = this
    this.refused = null
    if (refused) this.post(`${refused.query}&plain`, refused.body)
  }

  send = event => {
    event.preventDefault()
    const { query, body, problem } = readForm(event.target.elements)
    if (!problem) return this.post(query, body)
    this.notice = problem
    refresh()
  }

  edit (message) {
    this.edited = message
    this.redraw()
    const details = document.getElementById('send')
    const fields = details.querySelector('form').elements
    details.open = true
    fillForm(fields, message)
    fields.value.focus()
  }

  readWhole = async message => {
    const answer = await ask(`${this.address}/messages?id=${this.id}&partition=${message.partition}&offset=${message.offset}&limit=1&bytes=1048576`)
    return answer.messages.find(one => one.offset === message.offset)
  }

  async showAll (message) {
    try {
      const found = await this.readWhole(message)
      if (found) this.complete.set(placeOf(message), found)
      this.notice = found ? '' : `Message ${placeOf(message)} can no longer be read`
    } catch (failure) {
      this.notice = explain(failure)
    }
    refresh()
  }

  again (message) {
    if (confirm(`Send message ${placeOf(message)} once more?`)) this.post(`again=${placeOf(message)}`, '')
  }

  back (message) {
    if (confirm(`Send this record back to ${message.deadLetterOf.topic}? All groups that read the topic get it.`)) this.post(`back=${placeOf(message)}`, '')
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
    const showsKey = message.key !== null && (Keys !== 'auto' || namesSchema(message.key))
    const isOpen = open || this.opened.has(placeOf(message))
    const ontoggle = event => {
      this.opened[event.target.open ? 'add' : 'delete'](placeOf(message))
      this.redraw()
    }
    return h('details', { class: 'message', open, 'data-key': `message ${this.id} ${placeOf(message)}`, ontoggle: open ? null : ontoggle },
      h('summary', null,
        h('time', null, time(message.time)), h('span', { class: 'place' }, `${message.partition}:${message.offset}`),
        this.schemaMark(message, 'key', Keys), this.schemaMark(message, 'value', Values),
        h('span', { class: 'key foreign' }, message.key === null ? null : payloadLine(message.key, Keys)),
        h('span', { class: 'value foreign' }, preview(message, Values))),
      h('div', null, showsKey && [quiet('Key'), schemaNote(message.key), fullPayload(message.key, Keys, isOpen), quiet('Value')], schemaNote(message.value)),
      fullPayload(message.value, Values, isOpen),
      message.headers.length === 0 ? null : table([['Header', header => [plain(header.name), cutMark(header)]],
        ['Value', header => headerValue(header.value, Headers)]],
        message.headers, header => message.headers.indexOf(header)),
      message.deadLetterOf && h('p', null, 'By its headers, this is the dead letter of ', messageLink(message.deadLetterOf)),
      h('p', { class: 'none' }, isPart && !hasMore && 'The console shows only a part of this message. A consumer can read all of it.'),
      h('p', { class: 'actions' },
        canSendBack(message) && button('Send back', () => this.back(message)),
        hasMore ? button(`Show all ${bytes(message.value?.bytes ?? 0)}`, () => this.showAll(message)) : null,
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
        time: ['Time', h('input', { name: 'at', type: 'datetime-local', value: wanted.at, step: 1, onchange: change })],
        offset: ['Offset', h('input', { name: 'at', type: 'number', value: wanted.at, min: 0, onchange: change })]
      }[wanted.from]),
      h('div', { class: 'actions' }, button('Search the whole topic', this.searchAll), button('Copy link', () => this.tell(copyLink())),
        messages.length > 0 && button(`Save ${some(messages.length, 'message')}`,
          () => this.tell(saveMessages(this.title, messages, this.readWhole)))))
  }

  showSending (it) {
    const details = document.getElementById('sending').content.firstElementChild.cloneNode(true)
    const { to, hasKey, key, value } = details.querySelector('form').elements
    details.querySelector('form').onsubmit = this.send
    choices(it.partitions, 'by key').flat().forEach(choice => to.append(choice))
    if (it.partitions.length > 1) to.firstChild.after(...Object.entries(PARTITIONERS).map(([value, text]) => h('option', { value }, text)))
    const [ofKey, ofValue] = ['key', 'value'].map(name => encodingChoice(name, this.encodings, this.edited, this.chosenEncodings))
    Object.assign(details.querySelector('.encodings'), { onchange: this.redraw }).append(ofKey.element, ofValue.element)
    // A field shows its default only until the user types.
    key.defaultValue = inOneLine(ofKey.sample)
    hasKey.defaultChecked = ofKey.sample !== ''
    value.defaultValue = plain(laidOut(ofValue.sample))
    key.oninput = event => { event.target.form.elements.hasKey.checked = true }
    value.oninput = event => { event.target.form.elements.tombstone.checked = false }
    return details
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
    const { found, before, facts } = this
    return [
      head(this.title, this.offers(it)),
      figures(['Records', recordCount(it, facts)], ['Records in', perS(it.recordsPerS)], sizeFigure(it),
        facts.retention && ['Retention', retentionOf(facts)], ['Read by', readers(it, it)],
        ...(it.subjects?.length > 0 ? [['Subjects', h('ul', null, it.subjects.map(name => h('li', null, subjectLink(name))))]] : [])),
      groupsMissing(it),
      this.search.show(),
      mirror(it),
      section('Messages', this.may('READ') && [this.showFilter(it), viewChoice(this.views)], this.canSend() && this.showSending(it),
        h('p', { role: 'status' }, this.notice),
        h('div', null, this.scan?.show()),
        h('div', null, found.problems.map(problem => h('p', { class: 'warning' }, problem))),
        h('p', { class: found.withoutField === found.searched ? 'warning' : 'none' }, found.withoutField > 0 &&
          `A field of the condition is missing, or cannot be decoded, in ${some(found.withoutField, 'message')}`),
        h('div', { class: 'messages many' }, found.messages.map(message => this.showMessage(this.complete.get(placeOf(message)) ?? message))),
        h('p', { class: 'none' }, this.scan || found.messages.length > 0 || found.refused || (found.searched === 0 && found.problems.length > 0) ? null
          : found.searched === 0 ? 'No messages here ' : `None of the ${whole.format(found.searched)} messages that were searched matches `,
          found.older.length > 0 ? h('button', { type: 'button', onclick: () => this.look(found.older) }, 'Older') : null, ' ',
          before.length > 0 || this.scan ? h('button', { type: 'button', onclick: () => this.look([]) }, 'Newest') : null)),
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
      h('p', { role: 'status' }, this.notice),
      h('div', null, found.problems.map(problem => h('p', { class: 'warning' }, problem)),
        found.problems.length === 0 && message?.offset !== place.offset && h('p', { class: 'warning' }, 'There is no message at this offset.', message && ' This is the next one.')),
      h('div', { class: 'messages' }, message && this.showMessage(this.complete.get(placeOf(message)) ?? message, true)),
      h('p', null, message && ['Next: ', messageLink({ ...place, topic: this.title, offset: message.offset + 1 })]),
      this.canSend() && this.showSending(it)
    ]
  }
}
