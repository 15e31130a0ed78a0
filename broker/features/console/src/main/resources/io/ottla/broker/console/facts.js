// The facts about a topic that change seldom: its settings, its first offsets, and who may use it.
'use strict'

const HOSTS = { ALL: 'yes', SOME: 'from some addresses', NONE: 'no' }

/** Asks only for what the user may know, since the brokers log each refusal. */
async function factsOf (name, id) {
  const asked = async (path, isAllowed) => isAllowed && unlessForbidden(ask(`topics/${part(name)}/${path}?id=${id}`), () => false)
  const [settings, count, access] = await Promise.all([asked('settings', mayOnTopic(name, 'DESCRIBE_CONFIGS')), asked('count', true),
    // A plug-in may be unable to list its ACLs.
    asked('users', !me.unlimited && mayOnCluster('DESCRIBE')).catch(() => false)])
  return { ...settings, ...count, access }
}

const policiesOf = facts => facts.retention?.['cleanup.policy'].split(/\s*,\s*/) ?? ['delete']
const isProtected = facts => facts.settings?.some(one => one.name === 'ottla.deletion.protection.enabled' && one.value === 'true')

/** The number of offsets in a partition; NaN if it is unknown. */
const recordsIn = (one, facts) => (one.endOffset < 0 ? NaN : Math.max(0, one.endOffset - facts.startOffsets?.[one.partition]))

function recordCount (it, facts) {
  const count = sum(it.partitions, one => recordsIn(one, facts))
  return Number.isNaN(count) ? quiet('unknown')
    : h('span', { title: 'Counted by offsets, which include compacted records and the markers of transactions' },
      count > 0 && policiesOf(facts).includes('compact') && 'up to ', whole.format(count))
}

function retentionOf (facts) {
  const [ms, size] = ['retention.ms', 'retention.bytes'].map(key => Number(facts.retention[key]))
  const limits = policiesOf(facts).includes('delete') ? [ms >= 0 && ms <= Number.MAX_SAFE_INTEGER && span(ms), size >= 0 && `${bytes(size)} a partition`] : []
  return [policiesOf(facts).includes('compact') && 'compacted', limits.filter(Boolean).join(' or ')].filter(Boolean).join(', ') || 'forever'
}

function topicUsers (name, { access }) {
  const own = ['READ', 'WRITE'].filter(operation => mayOnTopic(name, operation)).join(' and ').toLowerCase()
  const right = field => row => (row[field] === 'NONE' ? quiet(HOSTS.NONE) : HOSTS[row[field]])
  const user = row => (row.principal === 'User:*' ? 'all other users' : [principalLink(row.principal), row.superUser && quiet(' super user')])
  return !me.unlimited && section('Who may read and write',
    h('p', null, `You may ${own || 'neither read nor write'}. `, !mayOnCluster('DESCRIBE') && quiet('To see the rights of others, you need Describe on the cluster.')),
    access && (access.users
      ? [table([['User', user], ['Read', right('read')], ['Write', right('write')]], access.users, row => row.principal, 'Nobody'), more(access.found - access.users.length, '')]
      : authorizerNote(access)))
}
