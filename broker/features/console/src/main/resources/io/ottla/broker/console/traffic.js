// The traffic of users and their clients: the lists, the history of one of them, and the table of a search for hot keys.
'use strict'

const foreignName = name => h('span', { class: 'foreign' }, nameOf(name))

/** A client id may be empty, so only `undefined` stands for the whole user. */
const trafficQuery = (user, client) => new URLSearchParams(client === undefined ? { user } : { user, client })
const trafficLink = (user, client) => h('a', { href: `#/traffic?${trafficQuery(user, client)}` }, foreignName(client ?? user))

/** A rate is null while a broker sends no figures. */
const rateCell = (rate, unit) => (rate === null ? quiet('unknown') : rate === 0 ? quiet('–') : unit.axis(rate))

const RATE_COLUMNS = [['In', row => rateCell(row.receivedBytesPerS, UNITS.bytesPerS), 'number'], ['Out', row => rateCell(row.sentBytesPerS, UNITS.bytesPerS), 'number'],
  ['Requests', row => rateCell(row.requestsPerS, UNITS.requestsPerS), 'number'],
  ['Throttled', row => h('span', { class: row.throttledMsPerS > 0 && 'warning' }, rateCell(row.throttledMsPerS, UNITS.msPerS)), 'number']]

const TRAFFIC_COLUMNS = [...RATE_COLUMNS, ['In, last hour', row => bytes(row.hour.receivedBytes), 'number'], ['Out, last hour', row => bytes(row.hour.sentBytes), 'number']]

const NO_TRAFFIC_YET = 'None yet. The first rates come within a minute.'

const trafficOfClients = (clients, withUser) => table([['Client id', row => trafficLink(row.user, row.client)], withUser && ['User', row => trafficLink(row.user)],
  ...TRAFFIC_COLUMNS], clients, row => trafficQuery(row.user, row.client), NO_TRAFFIC_YET)

/** Says which traffic the sums lack. */
const trafficNotes = it => [
  it.missingBrokers.length > 0 && h('p', { class: 'warning' },
    `The sums lack ${it.missingBrokers.length === 1 ? 'broker' : 'brokers'} ${it.missingBrokers.join(', ')}. Each broker needs `, h('code', null, 'ottla.traffic.accounting.enable=true'), '.'),
  !it.allUsers && h('p', { class: 'none' }, 'You see only your own traffic. That of all users needs Describe on the cluster.')]

const allTraffic = () => ({
  title: 'Traffic',
  path: () => 'traffic',
  show: it => [head('Traffic'), it.counted
    ? [trafficNotes(it),
        section('Users', table([['User', row => trafficLink(row.user)], ...TRAFFIC_COLUMNS], it.users, row => trafficQuery(row.user), NO_TRAFFIC_YET)),
        section('Clients', trafficOfClients(it.clients, true)),
        h('p', { class: 'none' }, `The console keeps the history of the ${whole.format(it.usersMax)} users and the ${whole.format(it.clientsMax)} clients with the most traffic.`)]
    : h('p', { class: 'none' }, 'To see who causes the traffic, start the brokers with ', h('code', null, 'ottla.traffic.accounting.enable=true'), '.')]
})

/** The page of one user, or of one of the user's clients. */
function trafficOf (query) {
  const [user, client] = [query.get('user') ?? '', query.get('client') ?? undefined]
  return {
    title: `Traffic of ${nameOf(client ?? user)}`,
    path: () => 'traffic',
    history: new HistoryGraphs(`users/-/history?${new URLSearchParams(client === undefined ? { name: user } : { name: user, client })}`),

    async add () {
      await this.history.renew()
    },

    show (it) {
      return [head(client === undefined ? ['Traffic of user ', h('bdi', null, nameOf(user))] : ['Traffic of client ', h('bdi', null, nameOf(client))]),
        client !== undefined && h('p', null, 'A client of user ', trafficLink(user)),
        trafficNotes(it), this.history.show(),
        client === undefined && section('Clients', trafficOfClients(it.clients.filter(row => row.user === user), false))]
    }
  }
}

/** The traffic of the last seconds, as `ottla hot` shows it. */
function recentTraffic (it) {
  const indented = (...words) => h('span', { class: 'source' }, words)
  const rows = it.users.flatMap(user => [{ ...user, words: h('strong', null, 'User ', trafficLink(user.user)) },
    ...user.clients.map(client => ({ ...client, words: indented(quiet('client '), trafficLink(user.user, client.client)) })),
    user.clients.length > 0 && { ...user.otherClients, words: indented(quiet('other clients')) }])
    .concat({ ...it.otherUsers, words: quiet('Other users') }).filter(row => row.requestsPerS > 0)
  return [h('h3', null, 'Traffic by user and client, in the last seconds'), table([['Source', row => row.words], ...RATE_COLUMNS], rows, row => rows.indexOf(row)), trafficNotes(it)]
}
