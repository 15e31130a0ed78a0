// The page of the cluster: brokers, controllers, moving replicas and disks.
'use strict'

/** A controller that runs asks the active one for records several times a second. */
const SILENT_MS = 5000
const MOVES_MAX = 100

/** A throttled copy goes in bursts. Its pace is the average over this time. */
const PACE_MS = 30000

const moveKey = move => `${move.topic} ${move.partition}`
const bytesLeft = move => move.totalBytes - move.copiedBytes
const measured = it => (it.moves ?? []).filter(move => move.copiedBytes !== null)

/** The time until the moves have caught up, at their pace since an earlier answer. */
function timeLeft (it, earlier) {
  const left = new Map(measured(it).map(move => [moveKey(move), bytesLeft(move)]))
  if (left.size < it.moveCount) return quiet('unknown')
  if (earlier.movesTime === it.movesTime) return quiet('…')
  const gained = sum(measured(earlier), move => bytesLeft(move) - (left.get(moveKey(move)) ?? 0))
  return gained > 0 ? span(sum(it.moves, bytesLeft) / gained * (it.movesTime - earlier.movesTime)) : quiet('not catching up')
}

function moves (it, earlier = it) {
  if (!it.moves?.length) return h('p', { class: 'none' }, it.moves ? 'Nothing moves' : 'Unknown')
  const copied = all => `${bytes(sum(all, move => move.copiedBytes))} of ${bytes(sum(all, move => move.totalBytes))}`
  return [
    figures(['Partitions', whole.format(it.moveCount)],
      [it.moveCount > it.moves.length ? `Copied of the first ${whole.format(it.moves.length)}` : 'Copied', copied(measured(it))], ['Time left', timeLeft(it, earlier)]),
    table([['Topic', move => topicLink(move.topic)], ['Partition', move => move.partition, 'number'],
      ['To broker', move => move.adding.join(', ')], ['Away from', move => move.removing.join(', ')],
      ['Progress', move => bar(move.copiedBytes / move.totalBytes || 0, 'copied')],
      ['Copied', move => (move.copiedBytes === null ? quiet('unknown') : copied([move])), 'number']], it.moves.slice(0, MOVES_MAX), moveKey),
    more(it.moveCount - MOVES_MAX, '')
  ]
}

const hasLoads = it => it.brokers.some(broker => broker.leads !== null)
const maySetBrokers = () => canChange() && mayOnCluster('ALTER_CONFIGS', 'DESCRIBE_CONFIGS')

const brokers = it => table([['Broker', broker => broker.id], ['Address', broker => broker.address], ['Rack', broker => broker.rack ?? quiet('none')],
  ['State', broker => h('span', { class: broker.problem ? 'state bad' : 'state good' }, broker.problem ?? 'responds')],
  hasLoads(it) && ['Leads', broker => known(broker.leads, count => whole.format(count)), 'number'],
  hasLoads(it) && ['Replicas', broker => known(broker.replicas, count => whole.format(count)), 'number'],
  hasLoads(it) && ['Behind', broker => known(broker.behind, count => h('span', { class: count > 0 ? 'warning' : 'quiet' }, whole.format(count))), 'number'],
  ...maySetBrokers() ? [['Settings', broker => offer('Change', () => settingChange(`brokers/${broker.id}`, `broker ${broker.id}`)), 'number']] : []],
it.brokers, broker => broker.id)

const controllers = it => (it.controllerProblem ? h('p', { class: 'bad' }, it.controllerProblem) : table([['Node', controller => controller.id],
  ['Role', controller => (controller.id === it.activeController ? 'active'
    : controller.silentMs !== null && controller.silentMs < SILENT_MS ? 'follows' : h('span', { class: 'state bad' }, 'does not respond'))],
  ['Records behind', controller => whole.format(controller.behind), 'number']], it.controllers ?? [], controller => controller.id))

const cluster = () => ({
  title: 'Cluster',
  path: () => 'cluster',
  recent: [],
  history: new HistoryGraphs('history'),

  async add (it) {
    this.recent = it.moves?.length ? [...this.recent.filter(old => old.movesTime > it.movesTime - PACE_MS), it] : []
    await this.history.renew()
  },

  show (it) {
    return [
      head(['Cluster ', quiet(it.cluster)], maySetBrokers() && offer('Change a setting', () => settingChange('brokers/all', 'all brokers'))),
      h('p', { class: 'warning' }, it.imbalance && !it.moves?.length && [it.imbalance, '. ', h('code', null, 'ottla balance'), ' shows the moves that help.']),
      brokers(it),
      this.history.show(),
      ...it.refused ? [h('p', { class: 'none' }, 'To see controllers, moving replicas and disks, you need Describe on the cluster.')] : [
        section('Moving replicas', moves(it, this.recent[0])),
        h('div', { class: 'halves' }, section('Controllers', controllers(it)), section('Disk', folders(it.folders)))]
    ]
  }
})
