// Chooses the page, and refreshes it. This script runs last.
//
// The scripts share one scope. They are not modules: browsers ask for those with the header Origin, which the console
// refuses behind a proxy that changes the host.
'use strict'

/** The time until a page is asked for again that does not exist, or that the user may not see. */
const REFUSED_INTERVAL_MS = 10000

const ROUTES = [[/^#?\/?$/, now], [/^#\/topics$/, topics],
  [/^#\/topics\/([^/?]+)\?/, name => new Topic(name, new URLSearchParams(location.hash.replace(/^.*?\?/, '')))],
  [/^#\/topics\/(.+)\/(\d+):(\d+)$/, (name, partition, offset) => new Message(name, partition, offset)], [/^#\/topics\/(.+)$/, name => new Topic(name)],
  [/^#\/letters\/(.+)$/, name => new Letters(name)],
  [/^#\/traffic$/, allTraffic], [/^#\/traffic\?/, () => trafficOf(new URLSearchParams(location.hash.replace(/^.*?\?/, '')))],
  [/^#\/groups$/, groups], [/^#\/groups\/(.*)$/, group], [/^#\/cluster$/, cluster], [/^#\/subjects$/, subjects],
  [/^#\/teams$/, allTeams], [/^#\/bin$/, bin],
  [/^#\/access(?:\/users)?$/, users], [/^#\/access\/users\/(.*)$/, name => new User(name)], [/^#\/access\/acls$/, acls], [/^#\/access\/quotas$/, quotas],
  [/^#\/subjects\/([^/]+)\/(\d+)$/, (name, version) => new Subject(name, Number(version))], [/^#\/subjects\/(.+)$/, name => new Subject(name)]]

const main = document.getElementById('main')
let page = null
let shownAnswer = null
let [following, timer] = [new AbortController(), 0]
let hasEnded = false

/** Says what is wrong. Screen readers do not repeat a text that stays. */
const say = text => patch(document.getElementById('trouble'), text === '' ? [] : [document.createTextNode(text)])

function draw (content) {
  if (hasEnded) return
  keepingFocus(() => patch(main, [...h('main', null, content).childNodes]))
}

/** Shows a change of the page's own state, without asking the broker. */
function redraw () {
  if (shownAnswer !== null) draw(page.show(shownAnswer))
}

function show (answer) {
  shownAnswer = answer
  redraw()
  showHeader()
  say('')
}

function pause () {
  clearTimeout(timer)
  following.abort()
}

/** Replaces all that the user has seen, and asks no more. */
function end (content) {
  hasEnded = true
  pause()
  page?.leave?.()
  announce()
  document.querySelectorAll('dialog').forEach(dialog => dialog.close())
  document.body.className = 'ended'
  document.title = 'Ottla'
  main.replaceChildren(h('div', null, content))
}

/** Forgets the page's user. */
function startAnew () {
  if (hasEnded) return
  end(head('Loading'))
  location.reload()
}

/** A hidden tab makes no requests, and so learns of a login or logout only from the tab in which it happens. */
const otherTabs = new BroadcastChannel(`ottla-session ${SIGN_ON_PAGE}`)
otherTabs.onmessage = () => (main.querySelector('.login') ? location.reload() : startAnew())

const refusalOf = reason => page.showRefusal?.(reason) ?? [head(nameOf(page.title)), h('p', null, 'You may not see this. ', quiet(plain(reason)))]

/** Asks for the page anew, and shows each answer. */
async function refresh () {
  if (hasEnded) return
  pause()
  const { signal } = following = new AbortController()
  let againAt = Date.now() + INTERVAL_MS
  try {
    for await (const answer of follow(page.path(), signal)) {
      await renewRights(page.resources?.(answer), signal)
      await page.add?.(answer)
      // Dead letters name further topics.
      if (!me.unlimited) await renewRights(page.resources?.(answer), signal)
      if (signal.aborted) return
      show(answer)
      if (document.hidden) return pause()
    }
  } catch (failure) {
    if (failure.status === 403 || failure.status === 404) await renewRights([], signal).then(showHeader, logFault)
    if (signal.aborted) return
    say(plain(explain(failure, 'The broker does not respond. Trying again.')))
    main.querySelector('.conditions')?.replaceChildren(h('h1', { class: 'state' }, 'The state of the cluster is unknown'))
    if (failure.status === 404 && main.querySelector('h1') === null) main.replaceChildren(h('p', { class: 'none' }, 'Nothing to show'))
    if (failure.status === 403) {
      shownAnswer = null
      draw(refusalOf(failure.message))
      say('')
    }
    // With logins, each such request costs the broker a login and a line in its log.
    if (failure.status === 403 || failure.status === 404) againAt += REFUSED_INTERVAL_MS
  }
  if (!signal.aborted) timer = setTimeout(refresh, Math.max(0, againAt - Date.now()))
}

function focusOn (element, event) {
  event.preventDefault()
  element?.focus()
}

/** Decodes a name in the address. A user may have typed it, with a % that stands for itself. */
function nameIn (address) {
  try { return decodeURIComponent(address) } catch { return address }
}

function go () {
  if (hasEnded) return location.reload()
  const [pattern, make] = ROUTES.find(([candidate]) => candidate.test(location.hash)) ?? ROUTES[0]
  document.querySelectorAll('dialog').forEach(dialog => dialog.close())
  announce()
  say('')
  if (page !== null) main.focus()
  page?.leave?.()
  shownAnswer = null
  page = make(...(pattern.exec(location.hash)?.slice(1).map(nameIn) ?? []))
  document.title = `${page.title} – Ottla`
  for (const link of document.querySelectorAll('nav a')) {
    const target = link.getAttribute('href')
    link.setAttribute('aria-current', (target === '#/' ? make === now : location.hash.startsWith(target)) ? 'page' : 'false')
  }
  main.replaceChildren(h('p', { class: 'none' }, 'Loading'))
  refresh()
}

/** Opens another page at once. */
function goTo (hash) {
  history.pushState(null, '', hash)
  go()
}

addEventListener('hashchange', go)
// A hidden page is not refreshed, and so costs the broker nothing.
document.addEventListener('visibilitychange', () => document.hidden ? pause() : refresh())
addEventListener('click', event => event.target.id === 'skip' && focusOn(main, event))
addEventListener('keydown', event => event.key === '/' && !event.target.closest('input, textarea, select') &&
  focusOn(main.querySelector('input[type=search]'), event))
if (isCallback()) finishSignOn()
else if (new URL(document.baseURI).username === '') go()
else logInBy(new URL(document.baseURI))
