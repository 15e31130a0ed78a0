// Logs in and out in Chromium, at the consoles of two brokers. Prints a line for each case, and takes --pictures like pages.mjs.

import { deepStrictEqual, doesNotMatch, strictEqual } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer, request } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import { fillLogin, setHidden, submitLogin } from './form.mjs'
import { fits } from './layout.mjs'
import { startBroker } from './load.mjs'

const PATIENCE_MS = 60_000
const PASSWORD = 'sesame'
const PROXY = 'console.test'
const SETTINGS = {
  'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT',
  'inter.broker.listener.name': 'PLAINTEXT',
  'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-512',
  'listener.name.plaintext.plain.sasl.jaas.config': `org.apache.kafka.common.security.plain.PlainLoginModule required user_admin="${PASSWORD}";`,
  'ottla.provision.topics': 'orders:1'
}

// The preference that the policy AuthSchemes sets in a managed browser, which then refuses HTTP Basic.
const POLICY = { auth: { schemes: 'ntlm,negotiate' } }
const LAUNCH = {
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--no-sandbox', '--no-proxy-server', '--host-resolver-rules=MAP *.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE localhost']
}

const folder = await mkdtemp(join(tmpdir(), 'ottla-login-'))
const [brokers, servers, troubles] = [[], [], []]
let one, two, browser, proxy, page

const button = name => page.getByRole('button', { name, exact: true })
const sees = text => page.getByText(text).first().waitFor()
const title = text => page.locator('main h1', { hasText: text }).waitFor()
const statusWith = async ({ name, value }) => (await fetch(`${one.console}/api/me`, { headers: { Cookie: `${name}=${value}` } })).status

const usual = options => browser.newContext({ ignoreHTTPSErrors: true, ...options })

async function managed (options) {
  const profile = await mkdtemp(join(folder, 'profile-'))
  await writeFile(join(profile, 'Local State'), JSON.stringify(POLICY))
  return chromium.launchPersistentContext(profile, { ...LAUNCH, ...options })
}

// Opens a new browser profile. A challenge is a trouble, since it would open the browser's own dialog.
async function open (profile, address) {
  await page?.context().close()
  page = await (await profile()).newPage()
  page.setDefaultTimeout(PATIENCE_MS)
  page.on('pageerror', error => troubles.push(error.message))
  page.on('response', answer => answer.headers()['www-authenticate'] && troubles.push(`a challenge at ${answer.url()}`))
  await page.goto(address)
}

async function logOut () {
  await button('Log out').click()
  await sees('You are logged out')
}

async function hiddenTab () {
  const tab = await page.context().newPage()
  tab.setDefaultTimeout(PATIENCE_MS)
  tab.on('pageerror', error => troubles.push(error.message))
  await tab.goto(`${one.console}/#/topics/orders`)
  await tab.locator('main h1', { hasText: 'orders' }).waitFor()
  await setHidden(tab, true)
  return tab
}

async function change (path, wish, more = {}) {
  const headers = { Authorization: `Basic ${btoa(`admin:${PASSWORD}`)}`, 'X-Ottla-Console': '1' }
  const post = async (query, body) => (await fetch(`${one.console}/api/${path}${query}`, { method: 'POST', headers, body: JSON.stringify(body) })).json()
  strictEqual((await post('?apply', { ...await post('', wish), ...more })).applied, true)
}

async function listen (server) {
  servers.push(server.listen(0, '127.0.0.1'))
  await once(server, 'listening')
  return server.address().port
}

// Ends TLS, removes the prefix /one or /two, replaces Host, and adds no header.
function tlsProxy () {
  const pem = execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', `/CN=${PROXY}`, '-keyout', '-'], { stdio: 'pipe' })
  return createTlsServer({ key: pem, cert: pem }, (asked, answer) => {
    const [, prefix, path] = /^\/(\w*)(.*)/.exec(asked.url)
    const target = new URL((prefix === 'one' ? one : two).console + path)
    asked.pipe(request(target, { method: asked.method, headers: { ...asked.headers, host: target.host } },
      got => got.pipe(answer.writeHead(got.statusCode, got.headers))).on('error', () => answer.destroy()))
  })
}

async function logsInAndOut (profile) {
  await open(profile, `${one.console}/#/topics/orders`)
  await fillLogin(page, 'admin', 'wrong')
  await sees('The name or the password is wrong')
  await fits(page, 'login')
  deepStrictEqual(await page.locator('form input').evaluateAll(all => all.map(input => input.autocomplete)), ['username', 'current-password'])
  await submitLogin(page, 'admin', PASSWORD)
  await title('orders')
  const [cookie] = await page.context().cookies()
  deepStrictEqual([cookie.httpOnly, cookie.sameSite, cookie.secure, await statusWith(cookie)], [true, 'Strict', false, 200])
  await logOut()
  doesNotMatch(await page.locator('body').innerText(), /orders|admin/)
  deepStrictEqual([await page.context().cookies(), await statusWith(cookie)], [[], 401])
  await page.reload()
  await title('Log in')
}

// Logs in at both, and out at the second. The first still has its session.
async function keepApart (first, second) {
  await open(usual, first)
  await submitLogin(page, 'admin', PASSWORD)
  await page.goto(second)
  await submitLogin(page, 'admin', PASSWORD)
  const cookies = await page.context().cookies()
  await logOut()
  await page.goto(first)
  await button('Log out').waitFor()
  return cookies
}

const CASES = {
  'a managed browser logs in at a deep link, and out': () => logsInAndOut(managed),
  'a usual browser does so without its own dialog': () => logsInAndOut(usual),

  async 'the policy does forbid HTTP Basic' () {
    const statusIn = async profile => {
      const context = await profile({ httpCredentials: { username: 'admin', password: PASSWORD } })
      return context.newPage().then(other => other.goto(`${one.console}/api/me`)).then(answer => answer.status()).finally(() => context.close())
    }
    deepStrictEqual([await statusIn(usual), await statusIn(managed)], [200, 401])
  },

  async 'a browser that knows the password from its own dialog logs out too' () {
    await open(usual, one.console)
    await title('Log in')
    await page.goto(`${one.console.replace('//', `//admin:${PASSWORD}@`)}/none`)
    await page.goto(one.console)
    await logOut()
    strictEqual(await page.evaluate(async () => (await fetch('api/me', { headers: { 'X-Ottla-Page': '1' } })).status), 401)
    troubles.splice(0, Infinity, ...troubles.filter(trouble => !/^a challenge at .*\/(logout|none)$/.test(trouble)))
  },

  async 'an open page shows the form when the password changes, and again when its user is deleted' () {
    await change('users', { name: 'ann' }, { password: 'first' })
    await open(usual, `${one.console}/#/topics`)
    await submitLogin(page, 'ann', 'first')
    await change('users', { name: 'ann' }, { password: 'sécond: "2"' })
    await sees('Your session has ended')
    await submitLogin(page, 'ann', 'sécond: "2"')
    await title('Topics')
    await change('users/ann/deletion', {})
    await sees('Your session has ended')
  },

  async 'a hidden tab forgets its user at a logout in another tab' () {
    await open(usual, `${one.console}/#/topics`)
    await submitLogin(page, 'admin', PASSWORD)
    const hidden = await hiddenTab()
    await logOut()
    await hidden.locator('main h1', { hasText: 'Log in' }).waitFor()
  },

  async 'a hidden tab starts anew when it finds the session of another user' () {
    await change('users', { name: 'bob' }, { password: PASSWORD })
    await open(usual, `${one.console}/#/topics`)
    await submitLogin(page, 'admin', PASSWORD)
    const hidden = await hiddenTab()
    await page.evaluate(password => fetch('login', { method: 'POST', headers: { 'X-Ottla-Console': '1' }, body: JSON.stringify({ name: 'bob', password }) }), PASSWORD)
    await Promise.all([hidden.waitForEvent('load'), setHidden(hidden, false)])
    await hidden.locator('#user', { hasText: 'bob' }).waitFor()
  },

  async 'two consoles on one host keep their sessions apart' () {
    strictEqual((await keepApart(one.console, two.console)).length, 2)
  },

  async 'so do two behind one proxy, whose TLS makes the cookies secure' () {
    const cookies = await keepApart(`https://${proxy}/one/`, `https://${proxy}/two/`)
    deepStrictEqual(cookies.map(({ path, secure }) => [path, secure]).sort(), [['/one', true], ['/two', true]])
  },

  async 'other sites and ports can link to a page, but neither use a session nor begin or end one' () {
    const port = await listen(createServer((asked, answer) => answer.setHeader('Content-Type', 'text/html').end(`<a href="${one.console}/#/topics/orders">link</a>`)))
    await open(usual, one.console)
    await submitLogin(page, 'admin', PASSWORD)
    const cookies = await page.context().cookies()
    for (const host of ['other.test', 'localhost']) {
      await page.goto(`http://${host}:${port}`)
      for (const path of ['login', 'logout', 'api/topics/orders/messages']) {
        await page.evaluate(([address, body]) => fetch(address, { method: 'POST', mode: 'no-cors', credentials: 'include', body }).catch(() => {}),
          [`${one.console}/${path}`, JSON.stringify({ name: 'admin', password: PASSWORD })])
      }
      await page.getByRole('link').click()
      await sees('No messages here')
    }
    deepStrictEqual(await page.context().cookies(), cookies)
  }
}

try {
  proxy = `${PROXY}:${await listen(tlsProxy())}`
  const options = Object.entries({ ...SETTINGS, 'ottla.http.host.names': proxy }).flatMap(setting => ['--set', setting.join('=')])
  brokers.push(one = await startBroker(options))
  brokers.push(two = await startBroker(options))
  browser = await chromium.launch(LAUNCH)
  for (const [name, run] of Object.entries(CASES)) {
    await run().catch(async error => {
      console.log(`FAIL\t${name}\n${one.output}\n${await page?.locator('body').innerText().catch(() => '')}`)
      throw error
    })
    deepStrictEqual(troubles, [], name)
    console.log(`PASS\t${name}`)
  }
} finally {
  await page?.context().close()
  await browser?.close()
  for (const server of servers) server.close().closeAllConnections()
  for (const broker of brokers) await broker.stop()
  await rm(folder, { recursive: true, force: true })
}
