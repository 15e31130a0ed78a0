// The page of a group: its lag and members, and of a share group also the deliveries and settings.
'use strict'

const group = name => ({
  title: name,
  path: () => `groups/${part(name)}`,
  settings: [],
  settingsAt: 0,

  async add (it) {
    if (!it.deliveries || Date.now() < this.settingsAt + 10 * INTERVAL_MS) return
    const { settings = [], error } = await unlessForbidden(ask(`${this.path()}/settings`), error => ({ error }))
    Object.assign(this, { settings: settings.filter(concernsShareGroups), settingsError: error, settingsAt: Date.now() })
  },

  show (it) {
    const [lagName, offsetName] = it.deliveries ? ['Backlog', 'Start offset'] : ['Lag', 'Committed']
    return [
      h('h1', null, name, ' ', quiet(`${it.type} group`)),
      figures(['State', stateOf(it)], [lagName, lag(it)], ['Trend', trend(it)], ['Coordinator', `Broker ${it.coordinator}`]),
      stuck([it]),
      h('p', null, it.lastChange ? `Last rebalance: ${lastChange(it)}` : quiet('No rebalance since the console has been watching')),
      it.deliveries && it.positionCount > 0 ? deliveries(it.deliveries, it.positionCount, this.settings) : null,
      h('div', { class: 'halves' },
        section('Partitions', it.lag === null && it.positions.length === 0 ? hidden() : table([['Topic', at => topicLink(at.topic)], ['Partition', at => at.partition, 'number'],
          [offsetName, positionOffset, 'number'], [lagName, lag]], it.positions, at => `${at.topic} ${at.partition}`),
        more(it.positionCount - it.positions.length, ', which are no further behind')),
        section('Members', it.memberCount === null ? hidden() : table([['Client', member => member.client], ['Host', member => member.host.replace('/', '')], ['Member', member => quiet(member.id)]],
          it.members, member => member.id))),
      it.deliveries ? settingsSection(this.settings, this.settingsError) : null
    ]
  }
})

const concernsShareGroups = setting => !/^(consumer|streams)\./.test(setting.name)
const positionOffset = at => (at.committed === null ? quiet('unknown') : whole.format(at.committed))

function deliveries (it, partitionCount, settings) {
  const letters = settings.find(one => one.name === 'errors.deadletterqueue.topic.name')?.value
  const count = (name, value, kind) => [name, whole.format(value), value > 0 ? kind : null]
  return section(it.otherLeaders.length > 0 ? `Deliveries by broker ${it.broker}` : 'Deliveries',
    it.partitionCount > 0 && figures(count('In flight', it.inFlight), count('Awaiting a retry', it.awaitingRetry), count('Accepted', it.accepted),
      count('Retries', it.retries), count('Rejected', it.rejected), count('Dead letters', it.deadLetters, 'warning')),
    it.otherLeaders.length > 0 && h('p', { class: 'none' }, `This broker leads ${it.partitionCount} of ${some(partitionCount, 'partition')}. `,
      `For the rest, see the metrics, or the console of broker ${it.otherLeaders.join(' and of broker ')}.`),
    letters ? h('p', null, 'Dead letters go to ', topicLink(letters)) : null)
}
