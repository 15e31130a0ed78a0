// The start page, and the lists of topics and groups. Each page has the path of what to ask for, and shows the answer.
'use strict'

const ERRORS_MAX = 10
const OWN_TOPICS_MAX = 10

const topicLink = name => h('a', { href: `#/topics/${part(name)}` }, name)
const groupLink = name => h('a', { href: `#/groups/${part(name)}` }, nameOf(name))
const messageLink = at => h('a', { href: `#/topics/${part(at.topic)}/${at.partition}:${at.offset}` }, `${at.topic} ${at.partition}:${at.offset}`)

// These say why a page lacks something.
const groupsMissing = it => h('div', null, it.groupsMissing ? h('p', { class: 'warning' }, `Groups may be missing: ${it.groupsMissing}`) : null)
const more = (count, rest) => (count > 0 ? h('p', { class: 'none' }, `${whole.format(count)} more${rest}`) : null)

const sentence = it => (it.cause ? h('a', { href: `#/${it.cause}` }, plain(it.sentence)) : plain(it.sentence))

const loginNote = command => command?.includes(' --command-config FILE') && h('p', { class: 'quiet' }, 'FILE stands for your client settings.')

const remedy = it => (it.remedy ? h('div', { class: 'remedy' },
  it.owner && h('p', null, quiet('Owner '), h('bdi', null, plain(it.owner))),
  h('p', null, it.why ? quiet(plain(it.why), ' ') : null, plain(it.remedy)), it.command && h('p', null, h('code', null, it.command)), loginNote(it.command)) : null)

const lesser = it => [h('p', { class: `state ${it.level}` }, sentence(it)), remedy(it)]

const LEVEL_WORDS = { bad: 'serious problem', warning: 'warning', note: 'note' }

/** Several conditions behind one line, which counts them by level and has the colour of the most urgent. */
function folded (all) {
  const counts = Object.entries(LEVEL_WORDS).map(([level, word]) => [all.filter(it => it.level === level).length, word])
  const words = counts.filter(([count]) => count > 0).map(([count, word]) => some(count, `more ${word}`))
  return h('details', { 'data-key': 'more conditions' }, h('summary', null, h('span', { class: `state ${all[0].level}` }, words.join(', '))), all.map(lesser))
}

/** The most urgent problem, and the others below it. Each links to its cause, and has its remedy. A long list would hide the graphs. */
const conditions = it => h('div', { class: 'conditions' }, h('h1', { class: `state ${it.level}` }, sentence(it)), remedy(it),
  it.others.length > 2 ? [lesser(it.others[0]), folded(it.others.slice(1))] : it.others.map(lesser))

const mostFirst = all => [...all].sort((a, b) => b.recent - a.recent || b.total - a.total)

/** The answers with an error code, by request and code. */
const answers = (all, title) => h('div', null,
  table([['Request', one => one.api], [title, one => one.error],
    ['In 5 s', one => whole.format(one.recent), 'number'], ['Since the start', one => whole.format(one.total), 'number']],
  all.slice(0, ERRORS_MAX), one => `${one.api} ${one.error}`, 'None since the start'),
  more(all.length - ERRORS_MAX, ', which are rarer'))

const now = () => ({
  title: 'Now',
  path: () => 'now',
  history: new HistoryGraphs('history', 'Cluster history'),
  lastMinute: new LastMinute(),
  async add (it) {
    // A disk that hangs would hold up these requests, and with them the warning.
    if (it.findings.diskHanging) return
    if (it.refused) it.own = await ask(`topics?limit=${OWN_TOPICS_MAX}`)
    await this.history.renew()
  },
  show (it) {
    if (it.refused) {
      return [conditions(it), figures(['Records in', perS(it.recordsPerS)]),
        findings(it.findings), stuck(it.stuckGroups), this.history.show(),
        it.own && section('Your topics', topicTable(it.own), more(it.own.found - it.own.topics.length, ' are under Topics'))]
    }
    const errors = mostFirst(it.errors)
    const left = Math.min(...it.folders.map(folder => folder.usableBytes))
    const recent = sum(errors, error => error.recent)
    return [
      conditions(it),
      figures(['Records in', perS(it.recordsPerS)],
        [`Produced to broker ${it.broker}`, `${bytes(it.traffic.at(-1)?.inBytesPerS ?? 0)}/s`, 'in'],
        [`Sent by broker ${it.broker}`, `${bytes(it.traffic.at(-1)?.outBytesPerS ?? 0)}/s`, 'out'],
        ['Disk left', left < Infinity ? bytes(left) : 'unknown'], [`Errors of broker ${it.broker} in 5 s`, whole.format(recent), recent > 0 ? 'warning' : null]),
      findings(it.findings), stuck(it.stuckGroups),
      this.history.show(), this.lastMinute.show(it),
      h('div', { class: 'halves' },
        section('Disk', folders(it.folders)),
        section(`Errors in the responses of broker ${it.broker}`,
          answers(errors, 'Error'),
          it.steps.length > 0 && h('details', null, h('summary', null, 'Usual steps of the protocol, which are no faults'), answers(mostFirst(it.steps), 'Code'))))
    ]
  }
})

/** The words for each state of a replica, and their class. */
const REPLICA_STATES = {
  damaged: ['damaged, not repaired yet', 'bad'],
  stale: ['stale, not copied yet', 'warning'],
  repairing: ['under repair', 'warning'],
  full: ['set aside: the disk is full', 'warning'],
  slow: ['set aside: the disk is too slow', 'warning'],
  repaired: ['repaired', 'good']
}

/** This broker's faults and repairs. Empty on a broker that has had none. */
function findings (it) {
  const place = [['Topic', row => topicLink(row.topic)], ['Partition', row => row.partition, 'number']]
  const state = ([words, kind]) => h('span', { class: kind }, words)
  const ranges = damage => damage.map(({ first, last }) => `${whole.format(first)} to ${whole.format(last)}`).join('; ')
  return h('div', null,
    it.replicaCount > 0 && section('Found and repaired on this broker',
      table([...place, ['State', row => state(REPLICA_STATES[row.state])], ['Since', row => time(row.since)], ['Damaged offsets', row => ranges(row.damage)]],
        it.replicas, row => `${row.topic} ${row.partition} ${row.state} ${row.since}`),
      more(it.replicaCount - it.replicas.length, '')),
    it.keptCount > 0 && section('Records that were truncated on this broker',
      table([...place, ['Committed', row => whole.format(row.committed), 'number'], ['Unconfirmed', row => whole.format(row.unconfirmed), 'number']],
        it.kept, row => `${row.topic} ${row.partition}`),
      more(it.keptCount - it.kept.length, ''),
      h('p', { class: 'none' }, "Their leaders lack them, which is usual for unconfirmed ones after a failover. They are kept for up to a week, and 'ottla salvage' prints them.")))
}

const folders = all => table([
  ['Log directory', folder => folder.path], ['Broker', folder => folder.broker, 'number'],
  ['Used', folder => bar(1 - folder.usableBytes / folder.totalBytes, 'used', folder.usableBytes < folder.totalBytes / 10)],
  ['Left', folder => folder.error ?? `${bytes(folder.usableBytes)} of ${bytes(folder.totalBytes)}`, 'number']
], all, folder => `${folder.broker} ${folder.path}`)

/** A page with a list that can be searched. */
function list (title, path, extra, show) {
  const wanted = { find: '', ...extra.values }
  const change = event => {
    wanted[event.target.name] = event.target.type === 'checkbox' ? event.target.checked : event.target.value
    refresh()
  }
  return {
    title,
    path: () => `${path}?${parameters(wanted)}`,
    show: it => [
      h('div', { class: 'head' }, h('h1', null, title, ' ', quiet(whole.format(it.found + (it.coveringCount ?? 0)))),
        h('form', { role: 'search', onsubmit: event => event.preventDefault() },
          h('label', null, 'Find', h('input', { name: 'find', type: 'search', placeholder: 'part of a name', oninput: change })), extra.fields(change))),
      groupsMissing(it),
      show(it),
      more(it.found - it[path].length, '. Search to see them.')
    ]
  }
}

const topics = (search = new HotSearch('hot')) => list('Topics', 'topics', {
  values: { sort: 'rate' },
  fields: change => [
    h('label', null, 'First', h('select', { name: 'sort', onchange: change }, options({ rate: 'busiest', ...mayOnCluster('DESCRIBE') && { size: 'largest' }, name: 'by name' }))),
    h('label', null, h('input', { type: 'checkbox', name: 'internal', onchange: change }), 'internal'),
    h('a', { href: '#/bin' }, 'Bin'),
    h('div', { class: 'actions' }, mayOnAnyTopic('READ') && search.button(), (mayOnAnyTopic('CREATE') || mayOnCluster('CREATE')) && offer('New topic', topicCreation))
  ]
}, it => [search.show(), topicTable(it)])

const sizeFigure = topic => topic.sizeBytes !== null && [topic.tiers ? 'Local size' : 'Size', bytes(topic.sizeBytes)]

const topicTable = it => table([
  ['Topic', topic => topicLink(topic.name)],
  ['Records', topic => (topic.recordsPerS > 0 ? perS(topic.recordsPerS) : quiet(perS(topic.recordsPerS))), 'number'],
  mayOnCluster('DESCRIBE') && ['Size', topic => [known(topic.sizeBytes, size => (size > 0 ? bytes(size) : quiet('0 B'))), topic.tiered ? quiet(' + remote') : null], 'number'],
  ['Partitions', topic => whole.format(topic.partitionCount), 'number'],
  ['Read by', topic => readers(topic, it)]
], it.topics, topic => topic.name)

const readers = (topic, answer) => (topic.readerCount === null ? quiet(answer.groupsMissing ? 'unknown' : 'none of your groups')
  : topic.readerCount === 0 ? quiet('nobody') : h('ul', null,
  topic.readers.map(reader => h('li', null, groupLink(reader.group), ' ', lag(reader))),
  topic.readerCount > topic.readers.length ? h('li', null, quiet(`and ${topic.readerCount - topic.readers.length} more`)) : null))

const groups = () => list('Groups', 'groups', { values: {}, fields: () => [] }, it => [stuck(it.groups), table([
  ['Group', group => groupLink(group.name)], ['Type', group => quiet(group.type)], ['State', stateOf], ['Members', group => known(group.memberCount, count => whole.format(count)), 'number'],
  ['Lag', lag], ['Trend', trend], ['Last rebalance', group => lastChange(group) || quiet('none seen')]
], it.groups, group => group.name, 'No group found')])

/** The last change of a group's members. Its time is in UTC, and shown like all others in the time zone of the user. */
const lastChange = group => group.lastChange.replace(/^(.*) at ([\d-]+T[\d:]+Z)$/s,
  (all, who, at) => `${shortened(who)} at ${wholeTime(Date.parse(at))}`)

const STATES = { stable: 'good', empty: 'idle', dead: 'bad' }
const stateOf = group => h('span', { class: `state ${STATES[group.state.toLowerCase()] ?? 'warning'}` }, group.state)

function trend (group) {
  if (group.lagPerS === null || group.lag === null) return quiet('…')
  if (Math.abs(group.lagPerS) < 0.1) return quiet('steady')
  const [kind, word] = group.lagPerS > 0 ? ['warning', 'growing'] : ['good', 'shrinking']
  return h('span', { class: kind }, `${word} by ${perS(Math.abs(group.lagPerS))}`)
}

/** Names the groups that keep losing members, and links to the records at which they stand. */
const stuck = (all = []) => h('div', null, all.filter(one => one.obstacleCount > 0).map(one => h('p', { class: 'warning' },
  groupLink(one.name), ` has lost members ${one.obstacles[0].losses} times without getting past `,
  one.obstacles.map((at, index) => [index > 0 && ', ', messageLink(at)]),
  one.obstacleCount > one.obstacles.length && ` and ${whole.format(one.obstacleCount - one.obstacles.length)} more`,
  '. A message there, or soon after, may make them fail.')))

const settingsSection = settings => section('Settings that differ from the default',
  table([['Setting', one => one.name], ['Value', one => (one.secret ? h('i', null, 'secret') : settingValue(one.name, one.value))], ['Set for', one => one.source]], settings, one => one.name))
