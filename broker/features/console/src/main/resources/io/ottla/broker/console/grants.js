// The changes of ACLs, users and quotas that a Dialog can make.
'use strict'

const KINDS = { TOPIC: 'topic', GROUP: 'group', CLUSTER: 'cluster', TRANSACTIONAL_ID: 'transactional id', DELEGATION_TOKEN: 'delegation token', USER: 'user' }

/** Each operation, with the kinds of resources on which it has an effect. */
const OPERATIONS = {
  READ: ['TOPIC', 'GROUP'],
  WRITE: ['TOPIC', 'TRANSACTIONAL_ID'],
  CREATE: ['TOPIC', 'CLUSTER'],
  DELETE: ['TOPIC', 'GROUP', 'CLUSTER'],
  ALTER: ['TOPIC', 'CLUSTER'],
  DESCRIBE: ['TOPIC', 'GROUP', 'CLUSTER', 'TRANSACTIONAL_ID', 'DELEGATION_TOKEN'],
  DESCRIBE_CONFIGS: ['TOPIC', 'GROUP', 'CLUSTER'],
  ALTER_CONFIGS: ['TOPIC', 'GROUP', 'CLUSTER'],
  CLUSTER_ACTION: ['CLUSTER'],
  IDEMPOTENT_WRITE: ['CLUSTER'],
  TWO_PHASE_COMMIT: ['TRANSACTIONAL_ID'],
  CREATE_TOKENS: ['USER'],
  DESCRIBE_TOKENS: ['USER'],
  ALL: Object.keys(KINDS)
}

const ENTITIES = { user: 'user', 'client-id': 'client id', ip: 'address' }
const ADDRESS_QUOTA = 'connection_creation_rate'
const QUOTA_UNITS = {
  producer_byte_rate: 'bytes/s',
  consumer_byte_rate: 'bytes/s',
  request_percentage: '% of a thread',
  controller_mutation_rate: 'partitions/s',
  [ADDRESS_QUOTA]: 'connections/s'
}

const chosenOperations = fields => Object.keys(OPERATIONS).filter(name => fields[name].checked && !fields[name].disabled)

const aclPreview = plan => [table(aclColumns(), [...plan.add, ...plan.remove], JSON.stringify)]

const aclCreation = user => ({
  path: 'acls',
  verb: 'Add the ACLs',
  fields: () => [
    field('Principal', { name: 'principal', required: true, value: `User:${inOneLine(user ?? '')}`, pattern: '[^:]+:.+', title: 'such as User:alice, or User:* for all' }),
    choice('Permission', 'permission', { ALLOW: 'allow', DENY: 'deny' }),
    choice('Kind', 'kind', KINDS),
    choice('Match', 'match', { LITERAL: 'this name', PREFIXED: 'names with this prefix', all: 'all names' }),
    field('Name', { name: 'resource', required: true }),
    field('Host', { name: 'host', placeholder: 'any, or 10.0.0.0/8' }),
    h('fieldset', null, h('legend', null, 'Operations'),
      Object.keys(OPERATIONS).map(name => h('label', { class: 'check' }, h('input', { name, type: 'checkbox' }), operationName(name))))
  ],
  adjust (fields) {
    const kind = fields.kind.value
    reveal(fields.match, kind !== 'CLUSTER')
    reveal(fields.resource, kind !== 'CLUSTER' && fields.match.value !== 'all')
    Object.entries(OPERATIONS).forEach(([name, kinds]) => reveal(fields[name], kinds.includes(kind)))
    fields.ALL.setCustomValidity(chosenOperations(fields).length > 0 ? '' : 'Choose at least one operation.')
  },
  wish (fields) {
    const { principal, permission, kind, match, resource, host } = fields
    const scope = resource.disabled ? { resource: kind.value === 'CLUSTER' ? 'kafka-cluster' : '*' } : { resource: resource.value.trim(), pattern: match.value }
    const acl = { principal: nameTypedIn(principal), permission: permission.value, kind: kind.value, host: host.value.trim() || '*', ...scope }
    return { add: chosenOperations(fields).map(operation => ({ ...acl, operation })) }
  },
  preview: aclPreview,
  outcome: done => [`Added ${some(done.add.length, 'ACL')} for `, principalLink(done.add[0].principal)]
})

const aclRemoval = acl => ({
  subject: 'an ACL',
  path: 'acls',
  verb: 'Remove the ACL',
  isFinal: true,
  fields: () => [h('p', null, 'This takes effect at once, also for clients that are connected.')],
  wish: () => ({ remove: [acl] }),
  preview: aclPreview,
  outcome: () => ['Removed an ACL of ', principalLink(acl.principal)]
})

/** Creates a user, unless one is given. */
const passwordChange = user => ({
  subject: user && nameOf(user),
  path: 'users',
  verb: 'Set the password',
  fields: () => [
    ...user === undefined ? [field('Name', { name: 'user', required: true }, 'wide')] : [],
    field('Password', { name: 'password', type: 'password', autocomplete: 'new-password', required: true }),
    field('Once more', { name: 'again', type: 'password', autocomplete: 'new-password', required: true })
  ],
  adjust: ({ password, again }) => again.setCustomValidity(password.value === again.value ? '' : 'The two passwords differ.'),
  wish: fields => ({ name: user ?? fields.user.value.trim() }),
  secrets: ({ password }) => ({ password: password.value }),
  preview: plan => [
    figures(['User', nameOf(plan.name)], ['Password for', 'SCRAM-SHA-256 and -512']),
    h('p', { class: 'warning' }, plan.exists && 'This user has a password already. Clients with the old one cannot connect again.',
      plan.exists && plan.own && ' The browser will ask you for the new one.')
  ],
  outcome: done => [done.exists ? 'Changed the password of ' : 'Created the user ', userLink(done.name)]
})

const userDeletion = ({ name: user, plain: hasPlain }) => ({
  subject: nameOf(user),
  path: `users/${part(user)}/deletion`,
  verb: 'Delete the user',
  next: '#/access/users',
  returnsWith: ' with the declared password',
  fields: () => [h('p', null, "This deletes the user's passwords. Its ACLs and quotas stay. Its connections and delegation tokens end, unless ottla.scram.disconnect.enable is off.")],
  wish: () => ({}),
  preview: plan => [
    figures(['User', nameOf(plan.name)], ['Passwords', plan.mechanisms.join(', ')]),
    h('p', { class: 'warning' }, plan.declared ? 'To lock the user out now, set another password instead: a start keeps that.' : 'This cannot be undone.',
      hasPlain && " The user can still log in by PLAIN, with the password in the brokers' settings.", plan.own && ' You are logged in as this user.')
  ],
  outcome: done => `Deleted the user ${nameOf(done.name)}`
})

/** The two fields for one type of a quota's entity. The name is null for the default, and undefined to leave the type out. */
const entityFields = (type, name) => [
  choice(`By ${ENTITIES[type]}`, `by-${type}`, { no: 'no', named: `one ${ENTITIES[type]}`, default: `the default for each ${ENTITIES[type]}` },
    name === undefined ? 'no' : name === null ? 'default' : 'named'),
  field(`The ${ENTITIES[type]}`, { name: type, required: name !== '', value: inOneLine(name ?? '') })
]

const quotaChange = ({ entity, key, value }) => ({
  subject: key,
  path: 'quotas',
  verb: 'Change the quota',
  fields: () => [
    choice('Quota', 'key', Object.fromEntries(Object.entries(QUOTA_UNITS).map(([name, unit]) => [name, `${name} (${unit})`])), key),
    field('Limit on each broker', { name: 'value', value, placeholder: 'none: remove the quota' }),
    ...Object.keys(ENTITIES).flatMap(type => entityFields(type, entity[type]))
  ],
  adjust: fields => Object.keys(ENTITIES).forEach(type => {
    const applies = (type === 'ip') === (fields.key.value === ADDRESS_QUOTA)
    reveal(fields[`by-${type}`], applies)
    reveal(fields[type], applies && fields[`by-${type}`].value === 'named')
  }),
  wish: fields => ({
    entity: Object.fromEntries(Object.keys(ENTITIES).filter(type => !fields[`by-${type}`].disabled && fields[`by-${type}`].value !== 'no')
      .map(type => [type, fields[type].disabled ? null : nameTypedIn(fields[type])])),
    key: fields.key.value,
    value: fields.value.value.trim() || null
  }),
  preview: plan => [
    h('p', null, `${plan.key} for `, clientsOf(plan)),
    figures(['Now', limitOf(plan.key, plan.before)], ['Afterwards', limitOf(plan.key, plan.value)])
  ],
  outcome: done => [done.value === null ? 'Removed' : 'Set', ` ${done.key} for `, clientsOf(done)]
})
