// The user who is logged in, and that user's rights. Pages offer only what the brokers will allow.
'use strict'

/** The login that replaces the user's in the browser. `Logout` accepts it. */
const PLACEHOLDER = 'logged-out'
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
  document.getElementById('subjects').hidden = !hasSchemas
  document.getElementById('access').hidden = !mayOnCluster('DESCRIBE') && !mayOnCluster('DESCRIBE_CONFIGS')
  document.getElementById('locked').hidden = canChange() || !mayOnCluster('ALTER_CONFIGS')
  patch(document.getElementById('user'), me.user === null ? [] : [h('bdi', { title: 'You are logged in as this user' }, nameOf(me.user)), button('Log out', logOut)])
}

/** Only XMLHttpRequest can give the browser a login to keep. */
const replaceLogin = () => new Promise(resolve => {
  const post = Object.assign(new XMLHttpRequest(), { onloadend: resolve })
  post.open('POST', 'logout', true, PLACEHOLDER, PLACEHOLDER)
  post.timeout = PATIENCE_MS
  post.setRequestHeader('X-Ottla-Console', '1')
  post.send()
})

async function logOut () {
  end(head('Logging out'))
  await replaceLogin()
  const { loggedOut } = await request('logout').then(answer => answer.json()).catch(() => ({}))
  end(loggedOut ? loginOffer('You are logged out') : [head('You may still be logged in'),
    h('p', { class: 'warning' }, 'The browser or a proxy has kept your password, or the broker does not answer. Close all windows of the browser.')])
}

const loginOffer = title => [head(title), button('Log in', () => location.reload())]
