// The user who is logged in, and that user's rights. Pages offer only what the brokers will allow.
'use strict'

const RESOURCES_MAX = 100

let me = { user: null, unlimited: true, askedAt: 0 }

/** Asks for the rights on the cluster and on a page's resources, unless they are recent. Each resource is a kind and a name. */
async function renewRights (resources = [], signal) {
  const query = [...new Set(resources.map(pair => String(new URLSearchParams([pair]))))].slice(0, RESOURCES_MAX).join('&')
  if (areSettingsDue(me.askedAt) || (query !== me.query && !me.unlimited)) me = { ...await ask(`me?${query}`, { signal }), query, askedAt: Date.now() }
}

const may = (kind, resource, operations) => me.unlimited ||
  me.rights.some(one => one.kind === kind && one.resource === resource && operations.every(operation => one.allowed.includes(operation)))

const mayOnCluster = (...operations) => may('CLUSTER', 'kafka-cluster', operations)
const mayOnTopic = (name, ...operations) => may('TOPIC', name, operations)
const mayOnGroup = (name, ...operations) => may('GROUP', name, operations)
const mayOnAnyTopic = operation => me.unlimited || me.onAnyTopic.includes(operation)

/** Shows the user, and the links to the pages that have something for that user. */
function showHeader () {
  document.getElementById('traffic').hidden = !me.hasTraffic
  document.getElementById('subjects').hidden = !hasSchemas
  document.getElementById('teams').hidden = !me.hasTeams
  document.getElementById('access').hidden = !mayOnCluster('DESCRIBE') && !mayOnCluster('DESCRIBE_CONFIGS')
  document.getElementById('locked').hidden = canChange() || !mayOnCluster('ALTER_CONFIGS')
  patch(document.getElementById('user'), me.user === null ? [] : [h('bdi', { title: 'You are logged in as this user' }, nameOf(me.user)),
    ...hasSessions() ? [button('Log out', logOut)] : []])
}
