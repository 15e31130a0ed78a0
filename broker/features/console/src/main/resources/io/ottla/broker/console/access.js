// The pages of users, ACLs and quotas, and the page that tells what a user may do.
'use strict'

const ACCESS_PAGES = { users: 'Users', acls: 'ACLs', quotas: 'Quotas' }

const userHash = name => `#/access/users/${part(name.toWellFormed())}`
const userName = name => (name === '*' ? '* (all users)' : nameOf(name))
const userLink = name => h('a', { href: userHash(name) }, userName(name))
const principalLink = principal => (principal.startsWith('User:') ? userLink(principal.slice('User:'.length)) : shortened(principal))

/** Writes DESCRIBE_CONFIGS as Kafka's tools do: DescribeConfigs. */
const operationName = name => name.toLowerCase().replace(/(?:^|_)(.)/g, (all, letter) => letter.toUpperCase())
const operationsOf = names => names.map(operationName).join(', ')

/** @param all the words before the kind if the scope has all its resources */
function scopeOf ({ kind, resource, pattern }, all = 'all') {
  const word = KINDS[kind] ?? 'unknown resource'
  if (kind === 'CLUSTER') return 'the cluster'
  if (pattern === 'LITERAL' && resource === '*') return `${all} ${word}s`
  return [pattern === 'PREFIXED' ? `${word}s beginning with ` : `${word} `, h('span', { class: 'foreign' }, nameOf(resource))]
}

const clientsOf = ({ entity }) => Object.keys(ENTITIES).filter(type => type in entity).map((type, index) => [index > 0 && ' with ',
  entity[type] === null ? [`each ${ENTITIES[type]} `, quiet('(default)')] : [`${ENTITIES[type]} `, type === 'user' ? userLink(entity.user) : nameOf(entity[type])]])

const limitOf = (key, value) => (value === null ? h('i', { class: 'quiet' }, 'not set')
  : key.endsWith('byte_rate') ? `${bytes(Number(value))}/s` : `${value} ${QUOTA_UNITS[key] ?? ''}`)

/** The operations on the cluster that a change of users or ACLs needs, and one of quotas. */
const FOR_ACLS = ['ALTER', 'DESCRIBE']
const FOR_QUOTAS = ['ALTER_CONFIGS', 'DESCRIBE_CONFIGS']

const isAdmin = needs => writes === 'admin' && mayOnCluster(...needs)
const offerToAdmin = (text, change, needs = FOR_ACLS) => isAdmin(needs) && offer(text, change)

/** A column with a button for each row. Left out unless the user can make these changes. */
const offerColumn = (text, change, needs = FOR_ACLS) => (isAdmin(needs) ? [['Edit', row => offer(text, () => change(row)), 'number']] : [])

const aclColumns = () => [
  ['User', acl => principalLink(acl.principal)],
  ['Rule', acl => h('span', { class: acl.permission === 'DENY' ? 'bad' : null }, `${acl.permission.toLowerCase()} ${operationName(acl.operation)}`)],
  ['On', acl => scopeOf(acl)], ['Host', acl => (acl.host === '*' ? quiet('any') : nameOf(acl.host))]
]

const aclTable = all => table([...aclColumns(), ...offerColumn('Remove', aclRemoval)], all, JSON.stringify, 'No ACL found')

const quotaTable = all => table([['For', clientsOf], ['Quota', one => one.key], ['Limit on each broker', one => limitOf(one.key, one.value), 'number'],
  ...offerColumn('Change', quotaChange, FOR_QUOTAS)], all, one => JSON.stringify([one.entity, one.key]), 'No quota found')

const passwordsOf = user => [...user.mechanisms, ...user.plain ? ['PLAIN'] : []].join(', ') || quiet('none')

const authorizerNote = ({ authorizer }) => h('p', { class: 'warning' }, {
  none: ['All users may do everything. To use ACLs, start the brokers with ', h('code', null, 'authorizer.class.name'), '.'],
  'plug-in': 'A plug-in decides what users may do. It may have other rules than its ACLs.'
}[authorizer])

const accessTabs = current => h('div', { class: 'tabs', role: 'navigation', 'aria-label': 'Access' }, Object.entries(ACCESS_PAGES)
  .filter(([path]) => mayOnCluster(path === 'quotas' ? 'DESCRIBE_CONFIGS' : 'DESCRIBE'))
  .map(([path, title]) => h('a', { href: `#/access/${path}`, 'aria-current': path === current && 'page' }, title)))

/** Each list needs a right of its own, so a refused one still leads to the others. */
const accessRefusal = path => reason => [accessTabs(path), head(ACCESS_PAGES[path]), h('p', { class: 'none' }, `Hidden, since ${plain(reason)}`)]

const adminNote = () => writes !== 'admin' && mayOnCluster('ALTER') && h('p', { class: 'quiet' },
  'To change users, ACLs and quotas here, start the broker with ', h('code', null, 'ottla.console.writes=admin'), '.')

function accessList (path, action, content) {
  const listed = list(ACCESS_PAGES[path], path, { values: {}, fields: action }, it => [authorizerNote(it), content(it), adminNote()])
  return { ...listed, show: it => [accessTabs(path), listed.show(it)], showRefusal: accessRefusal(path) }
}

function openUser (event) {
  event.preventDefault()
  goTo(userHash(event.target.elements.user.value.trim()))
}

const users = () => accessList('users', () => offerToAdmin('New user', () => passwordChange()), it => [
  h('form', { onsubmit: openUser }, field('User', { name: 'user', required: true, placeholder: 'any name, listed or not' }), h('button', null, 'What may this user do?')),
  table([['User', one => [userLink(one.name), one.superUser && quiet(' super user')]], ['Passwords', passwordsOf], ['ACLs', one => whole.format(one.aclCount), 'number'],
    mayOnCluster('DESCRIBE_CONFIGS') && ['Quotas', one => known(one.quotaCount, whole.format), 'number']], it.users, one => one.name, 'No user with a password, an ACL or a quota found')
])

const acls = () => accessList('acls', () => !me.unlimited && offerToAdmin('Add ACLs', () => aclCreation()), it => [
  h('div', null, (it.found > 0 || it.coveringCount === 0) && aclTable(it.acls)),
  it.coveringCount > 0 && section('ACLs that cover a resource of this name, by a prefix or *', aclTable(it.covering), more(it.coveringCount - it.covering.length, ''))
])

const quotas = () => accessList('quotas', () => offerToAdmin('Set a quota', () => quotaChange({ entity: { user: null } }), FOR_QUOTAS), it => quotaTable(it.quotas))

class User {
  wanted = { kind: 'TOPIC', resource: '', host: '' }
  showRefusal = accessRefusal('users')

  constructor (name) {
    Object.assign(this, { name, title: userName(name) })
  }

  path = () => `users/${part(this.name)}?${parameters(this.wanted)}`

  change = event => {
    this.wanted[event.target.name] = event.target.value.trim()
    refresh()
  }

  showRights (it) {
    if (!it.rights) return authorizerNote(it)
    if (it.superUser) return h('p', null, 'Everything: this broker has the user in ', h('code', null, 'super.users'), '.')
    const hasNarrower = row => it.rights.some(other => other !== row && other.kind === row.kind)
    return [
      h('form', { role: 'search', onchange: this.change, onsubmit: event => event.preventDefault() },
        choice('With the', 'kind', { TOPIC: KINDS.TOPIC, GROUP: KINDS.GROUP, TRANSACTIONAL_ID: KINDS.TRANSACTIONAL_ID }),
        field('named', { name: 'resource', type: 'search', placeholder: 'a whole name' }),
        field('from the address', { name: 'host', placeholder: 'one that no ACL names' })),
      table([['On', row => scopeOf(row, hasNarrower(row) ? 'all other' : 'all')], ['May', row => operationsOf(row.allowed) || quiet('nothing')],
        ['Denied by an ACL', row => (row.denied.length > 0 ? h('span', { class: 'bad' }, operationsOf(row.denied)) : quiet('–'))]],
      it.rights, row => `${row.kind} ${row.pattern} ${row.resource}`),
      more(it.rightCount - it.rights.length, '. Ask for a name to see them.')
    ]
  }

  show (it) {
    const { name } = this
    // In ACLs, * stands for all users. For passwords and quotas, it would be a name like any other.
    const isOne = name !== '*'
    return [
      accessTabs('users'),
      head(this.title, it.authorizer !== 'none' && offerToAdmin('Add ACLs', () => aclCreation(name)),
        offerToAdmin('Set a quota', () => quotaChange({ entity: { user: isOne ? name : null } }), FOR_QUOTAS), isOne && offerToAdmin('Set a password', () => passwordChange(name)),
        it.mechanisms.length > 0 && offerToAdmin('Delete user', () => userDeletion(it))),
      h('p', null, quiet('Passwords: '), passwordsOf(it)),
      section('What may this user do?', this.showRights(it)),
      section('ACLs', aclTable(it.acls), more(it.aclCount - it.acls.length, '')),
      it.quotas && section('Quotas', quotaTable(it.quotas), more(it.quotaCount - it.quotas.length, ''))
    ]
  }
}
