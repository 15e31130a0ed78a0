// The login form, single sign-on, and the logout. The browser keeps the session in a cookie that no script can read.
'use strict'

/** The login that replaces the user's in a browser that uses HTTP Basic. `Entrance` accepts it. */
const PLACEHOLDER = 'logged-out'

const SESSION_LOST = 'but the session is lost. Allow cookies for this page. A proxy must pass them on, and always to the same broker.'

/** The address to which the OpenID provider sends the browser back. */
const SIGN_ON_PAGE = new URL('.', HOME).href

/** The key under which a tab keeps its deep link while it shows the provider's page. */
const DEEP_LINK = `ottla-link ${SIGN_ON_PAGE}`

/** A token or a certificate comes with each request, so the page can neither begin nor end such a login. */
const hasSessions = () => logins.includes('password') || logins.includes('sso')

const tellOtherTabs = () => otherTabs.postMessage('the session has changed')

const logIn = (name, password) => postTo('login', JSON.stringify({ name, password })).then(tellOtherTabs)

const isLoggedIn = () => ask('me').then(() => true, failure => failure.status === 401 ? false : Promise.reject(failure))

/** Loads the page anew after the login. Its address stays, and password managers see that the login has worked. */
async function submitLogin (event) {
  event.preventDefault()
  const { username, password, send, problem } = event.target.elements
  if (send.disabled) return
  send.disabled = true
  problem.value = ''
  try {
    await logIn(username.value, password.value)
    if (await isLoggedIn()) return location.reload()
    problem.value = `The password is right, ${SESSION_LOST}`
  } catch (failure) {
    problem.value = failure.status === 401 ? 'The name or the password is wrong.' : plain(explain(failure))
  }
  send.disabled = false
  password.focus()
  password.select()
}

/** Goes to the page of the OpenID provider. */
async function beginSignOn ({ target }) {
  const { problem } = target.form.elements
  target.disabled = true
  problem.value = ''
  try {
    const { providerPage } = JSON.parse(await textIn(postTo('sso-begin', JSON.stringify({ page: SIGN_ON_PAGE }))))
    sessionStorage.setItem(DEEP_LINK, location.hash)
    location.assign(providerPage)
  } catch (failure) {
    problem.value = plain(explain(failure))
  }
  target.disabled = false
  target.focus()
}

/** True if the OpenID provider has sent the browser back. */
function isCallback () {
  const query = new URLSearchParams(location.search)
  return query.has('state') && (query.has('code') || query.has('error'))
}

/** Passes the provider's response to the console. The code leaves the address first, so a reload does not repeat it. */
async function finishSignOn () {
  const callback = location.search.slice(1)
  end(head('Logging in'))
  let problem = `The provider has accepted you, ${SESSION_LOST}`
  try {
    history.replaceState(null, '', HOME + (sessionStorage.getItem(DEEP_LINK) ?? ''))
    sessionStorage.removeItem(DEEP_LINK)
    await postTo('sso-finish', JSON.stringify({ page: SIGN_ON_PAGE, callback }))
    tellOtherTabs()
  } catch (failure) {
    problem = plain(explain(failure))
  }
  if (await isLoggedIn().catch(logFault)) location.reload()
  else showLogin('The login has failed.', problem)
}

const passwordFields = () => [
  h('label', { class: 'wide' }, 'Name', h('input', { id: 'username', name: 'username', autocomplete: 'username', autocapitalize: 'off', spellcheck: 'false', required: true })),
  h('label', { class: 'wide' }, 'Password', h('input', { id: 'password', name: 'password', type: 'password', autocomplete: 'current-password', required: true })),
  h('button', { class: logins.includes('sso') ? null : 'main', name: 'send' }, 'Log in')]

/** Replaces the page by the form. */
function showLogin (notice, problem = '') {
  const form = h('form', { class: 'login', method: 'post', onsubmit: submitLogin },
    h('h1', null, 'Log in'),
    h('p', { class: 'quiet' }, notice),
    logins.includes('sso') && h('button', { class: 'main', type: 'button', onclick: beginSignOn }, 'Use single sign-on'),
    logins.includes('password') && passwordFields(),
    h('output', { name: 'problem', role: 'alert' }, problem))
  end(form)
  form.querySelector('button, input')?.focus()
}

function loginAdvice () {
  if (!hasSessions()) {
    return logins.includes('certificate')
      ? 'This console needs a client certificate that the brokers accept. Install one in your browser, and open the browser again.'
      : 'This console needs a token with each request. For browsers, an operator can set up single sign-on by ottla.console.oidc.client.id.'
  }
  if (me.user !== null) return 'Your session has ended.'
  if (!logins.includes('sso')) return 'Use the name and password of your Kafka user.'
  return `Use the account of your organization${logins.includes('password') ? ', or the name and password of your Kafka user' : ''}.`
}

/** Called for each request that lacks a login. */
function askForLogin () {
  if (!hasEnded) showLogin(loginAdvice())
}

/** Uses the login in the page's address, and then leaves that address. It would log its user in at each reload. */
async function logInBy ({ username, password }) {
  end(head('Logging in'))
  await isLoggedIn().then(isIn => isIn || logIn(nameIn(username), nameIn(password))).catch(logFault)
  location.replace(HOME + location.search + location.hash)
}

/** Only XMLHttpRequest can give the browser a login to keep. */
const replaceBasicLogin = () => new Promise(resolve => {
  const post = Object.assign(new XMLHttpRequest(), { onloadend: resolve })
  post.open('POST', 'logout', true, PLACEHOLDER, PLACEHOLDER)
  post.timeout = PATIENCE_MS
  post.setRequestHeader('X-Ottla-Console', '1')
  post.send()
})

/** Returns the provider's page for the logout, if the session began by single sign-on and the provider has such a page. */
const endSession = async () => JSON.parse(await textIn(postTo(`logout?${parameters({ page: SIGN_ON_PAGE })}`))).providerPage

/** Returns true if the browser has no login any longer. */
async function endBasicLogin () {
  if (!await isLoggedIn()) return true
  await replaceBasicLogin()
  return !await isLoggedIn()
}

async function logOut () {
  end(head('Logging out'))
  const providerPage = await endSession().catch(logFault)
  const isOut = await endBasicLogin().catch(logFault)
  tellOtherTabs()
  if (isOut) showLogin('You are logged out.')
  else {
    end([head('You may still be logged in'),
      h('p', { class: 'warning' }, 'The broker does not respond, or the browser or a proxy has kept your login. Close all windows of the browser.')])
  }
  if (providerPage) location.assign(providerPage)
}
