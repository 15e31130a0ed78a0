// The limits of the teams that the user may see, and their use.
'use strict'

const usedOf = (used, limit, shown) => [shown(used), limit !== undefined && quiet(` of ${shown(limit)}`)]

const teamBytes = team => (team.maxBytes === undefined && team.use.unboundedTopics > 0 ? quiet('unbounded') : usedOf(team.use.bytes, team.maxBytes, bytes))

const allTeams = () => ({
  title: 'Teams',
  path: () => 'teams',
  show: it => [head('Teams'),
    table([
      ['Prefix', team => h('code', null, team.prefix)], ['Owner', team => foreignName(team.owner)],
      ['Topics', team => whole.format(team.use.topics), 'number'],
      ['Partitions', team => usedOf(team.use.partitions, team.maxPartitions, count => whole.format(count)), 'number'],
      ['At full retention', teamBytes, 'number'],
      ['Fewest replicas', team => (team.minReplicas === undefined ? quiet('–') : whole.format(team.minReplicas)), 'number'],
      ['State', team => (team.excesses.length > 0 ? h('span', { class: 'warning' }, team.excesses.join(', ')) : quiet('within limits'))]
    ], it.teams, team => team.prefix),
    h('p', { class: 'none' }, 'An administrator sets the limits with ', h('code', null, 'ottla apply'), '.',
      !it.complete && ' A team is shown only if you may describe its prefix and all its topics.')]
})
