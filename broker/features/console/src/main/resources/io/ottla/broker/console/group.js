// The page of a group: its lag and members, and of a share group also the deliveries and settings.
'use strict'

const group = name => ({
  title: name,
  path: () => `groups/${part(name)}`,
  resources: it => [['group', name], ...it.positions.map(at => ['topic', at.topic])],
  settings: [],
  settingsAt: 0,
  history: new HistoryGraphs(`groups/${part(name)}/history`),

  async add (it) {
    if (mayOnGroup(name, 'DESCRIBE')) await this.history.renew()
    if (!it.deliveries || !areSettingsDue(this.settingsAt)) return
    const { settings = [] } = mayOnGroup(name, 'DESCRIBE_CONFIGS') ? await unlessForbidden(ask(`${this.path()}/settings`), () => ({})) : {}
    Object.assign(this, { settings: settings.filter(concernsShareGroups), settingsAt: Date.now() })
  },

  show (it) {
    const [lagName, offsetName] = it.deliveries ? ['Backlog', 'Start offset'] : ['Lag', 'Committed']
    return [
      head([nameOf(name), ' ', quiet(`${it.type} group`)], resetOffer(it),
        it.type !== 'classic' && mayOnGroup(name, 'ALTER_CONFIGS', 'DESCRIBE_CONFIGS') && offer('Change a setting', () => settingChange(this.path(), nameOf(name))),
        it.memberCount === 0 && mayOnGroup(name, 'DELETE') && offer('Delete group', () => groupDeletion(it))),
      figures(['State', stateOf(it)], [lagName, lag(it)], ['Trend', trend(it)], ['Coordinator', `Broker ${it.coordinator}`]),
      stuck([it]),
      abandoned(it),
      h('p', null, it.lastChange ? `Last rebalance: ${lastChange(it)}` : quiet('No rebalance since the console has been watching')),
      mayOnGroup(name, 'DESCRIBE') && this.history.show(),
      it.deliveries && it.positionCount > 0 ? deliveries(it.deliveries, it.positionCount, letterTopics(it, this.settings)) : null,
      section('Partitions', it.offsetsHidden ? hidden() : table([['Topic', at => topicLink(at.topic)], ['Partition', at => at.partition, 'number'],
        [offsetName, at => positionOffset(at, it.deliveries ? 'unknown' : 'nothing'), 'number'], [lagName, lag], ['Read by', holders(it)]], it.positions, at => `${at.topic} ${at.partition}`),
      more(it.positionCount - it.positions.length, ', which are no further behind')),
      section('Members', it.memberCount === null ? hidden() : table([['Client', member => shortened(member.client)], ['Host', hostOf, 'host'], ['Partitions', assigned],
        ['Member', member => quiet(shortened(member.id))]], it.members, member => member.id)),
      it.deliveries && mayOnGroup(name, 'DESCRIBE_CONFIGS') ? settingsSection(this.settings) : null
    ]
  }
})

function resetOffer (it) {
  const topics = [...new Set(it.positions.map(at => at.topic))].filter(topic => mayOnTopic(topic, 'READ'))
  if (!canChange() || !mayOnGroup(it.name, 'READ') || (it.positions.length > 0 ? topics.length === 0 : !mayOnAnyTopic('READ'))) return null
  return it.memberCount > 0 ? h('button', { type: 'button', disabled: true }, 'Reset offsets: stop the consumers first') : offer('Reset offsets', () => offsetReset(it, topics))
}

/** Tells how to end the warning about a stopped group, also where the console may not delete it. */
function abandoned (it) {
  const tool = { share: 'kafka-share-groups', streams: 'kafka-streams-groups' }[it.type] ?? 'groups'
  const command = () => h('code', null, `ottla ${tool} --bootstrap-server HOST:PORT${me.user === null ? '' : ' --command-config FILE'} --delete --group=${nameOf(it.name) === it.name ? shellWord(it.name) : 'NAME'}`)
  return h('p', { class: 'none' }, it.memberCount === 0 && it.lag > 0 && mayOnGroup(it.name, 'DELETE') &&
    ['The group has no members. If it is no longer needed, delete it', canChange() ? '.' : [': ', command()]])
}

const shellWord = text => (/^[\w.-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`)

const concernsShareGroups = setting => !/^(consumer|streams)\./.test(setting.name)
const positionOffset = (at, lack) => (at.committed === null ? quiet(lack) : whole.format(at.committed))

const hostOf = member => member.host.replace('/', '')
const assigned = member => (member.assigned.length === 0 ? quiet('none')
  : h('ul', null, member.assigned.map(({ topic, partitions }) => h('li', null, `${topic} ${partitions.join(', ')}`))))

/** Returns a function that shows the members of a partition. The end of an id tells members with one client id apart. */
function holders (it) {
  const all = {}
  for (const member of it.members) {
    for (const { topic, partitions } of member.assigned) {
      partitions.forEach(partition => (all[`${topic} ${partition}`] ??= []).push(member))
    }
  }
  return at => known(it.memberCount, () => {
    const members = all[`${at.topic} ${at.partition}`]
    return members ? h('ul', null, members.map(member => h('li', null, shortened(member.client), quiet(` ${hostOf(member)} …${plain(member.id.slice(-6))}`)))) : quiet('nobody')
  })
}

function holdUp (it) {
  return h('li', null, it.key === null ? 'A key' : `The key "${plain(it.key)}"`, ' holds up ', topicLink(it.topic),
    `, partition ${it.partition}, with ${some(it.records, 'unfinished record')} from offset ${it.offset} on.`)
}

/** The topic that the group names, or else one for each of its topics. A name that would be too long is left out. */
function letterTopics (it, settings) {
  const value = key => settings.find(one => one.name === `errors.deadletterqueue.${key}`)?.value
  if (value('topic.name')) return [value('topic.name')]
  const sources = value('copy.record.enable') === 'true' ? new Set(it.positions.map(at => at.topic)) : []
  return [...sources].map(topic => `dlq.of.${topic}`).filter(name => name.length <= 249)
}

function deliveries (it, partitionCount, letters) {
  const count = (name, value, kind) => [name, whole.format(value), value > 0 ? kind : null]
  return section(it.otherLeaders.length > 0 ? 'Deliveries in some partitions' : 'Deliveries',
    it.partitionCount > 0 && figures(count('In flight', it.inFlight), count('Awaiting a retry', it.awaitingRetry), count('Accepted', it.accepted),
      count('Retries', it.retries), count('Rejected', it.rejected), count('Dead letters', it.deadLetters, 'warning')),
    it.awaitingLetter > 0 && h('p', null, `Waiting to be written: ${some(it.awaitingLetter, 'dead letter')}. If this lasts, the page Now says why.`),
    it.holdUps.length > 0 && h('ul', null, it.holdUps.map(holdUp)),
    it.otherLeaders.length > 0 && h('p', { class: 'none' }, `These counts cover ${it.partitionCount} of ${some(partitionCount, 'partition')}. `,
      `For the rest, see the metrics, or the console of broker ${it.otherLeaders.join(' and of broker ')}.`),
    letters.length > 0 ? h('p', null, 'Dead letters go to ', letters.flatMap((name, at) => [at > 0 ? ', ' : '', topicLink(name)])) : null)
}
