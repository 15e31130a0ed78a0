// Runs a real OpenID provider, oidc-provider, with HTTPS on a port of the loopback address. Any name can log in.

import { execFileSync } from 'node:child_process'
import { generateKeyPairSync, sign } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:https'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import Provider from 'oidc-provider'

export const CLIENT = { client_id: 'console', client_secret: 'secret:of+console' }
export const AUDIENCE = 'kafka'

const RESOURCE = 'urn:kafka'
const HOUR_S = 3600

// So short that a case sees several renewals.
const TOKEN_LIFE_S = 4

const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })

// The provider's own pages load fonts from another host, so these replace them.
const LOGIN_FORM = '<form method="post"><label>Account<input name="account"></label><button>Continue</button></form>'
const logoutForm = form => `${form}<button form="op.logoutForm" name="logout" value="yes">Leave the provider</button>`

const configuration = (pages, lockedOut) => ({
  clients: [{ ...CLIENT, grant_types: ['authorization_code', 'refresh_token'], redirect_uris: pages, post_logout_redirect_uris: pages }],
  jwks: { keys: [{ ...privateKey.export({ format: 'jwk' }), kid: 'key' }] },
  cookies: { keys: ['for tests'] },
  pkce: { required: () => true },
  issueRefreshToken: () => true,
  rotateRefreshToken: true,
  findAccount: (context, accountId) => lockedOut.has(accountId) ? undefined : { accountId, claims: () => ({ sub: accountId }) },
  extraTokenClaims: (context, { accountId }) => ({ groups: [`team-of-${accountId}`] }),
  renderError: (context, problem) => { context.body = problem },
  ttl: { AccessToken: TOKEN_LIFE_S, Grant: HOUR_S, IdToken: HOUR_S, Interaction: HOUR_S, RefreshToken: HOUR_S, Session: HOUR_S },
  features: {
    devInteractions: { enabled: false },
    rpInitiatedLogout: { logoutSource: (context, form) => { context.body = logoutForm(form) } },
    resourceIndicators: {
      defaultResource: () => RESOURCE,
      useGrantedResource: () => true,
      getResourceServerInfo: () => ({ scope: '', audience: AUDIENCE, accessTokenFormat: 'jwt' })
    }
  }
})

// Shows the form, and takes its account. An empty account cancels the login.
async function interact (provider, request, response) {
  if (request.method === 'GET') return response.setHeader('Content-Type', 'text/html').end(LOGIN_FORM)
  const accountId = new URLSearchParams(await text(request)).get('account')
  if (accountId === '') return provider.interactionFinished(request, response, { error: 'access_denied', error_description: '<b>cancelled</b>' })
  const grant = new provider.Grant({ accountId, clientId: CLIENT.client_id })
  grant.addOIDCScope('openid')
  await provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } })
}

// The provider responds with status 503 until `open` gets the addresses of the console's pages.
export async function startProvider (folder) {
  const [key, certificate] = [join(folder, 'provider.key'), join(folder, 'provider.pem')]
  execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=provider', '-addext', 'subjectAltName=IP:127.0.0.1', '-keyout', key, '-out', certificate], { stdio: 'pipe' })
  let handle = (request, response) => response.writeHead(503).end()
  const server = createServer({ key: readFileSync(key), cert: readFileSync(certificate) }, (request, response) => handle(request, response))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const issuer = `https://127.0.0.1:${server.address().port}`
  const lockedOut = new Set()

  return {
    issuer,
    certificate,
    lockedOut,
    open (pages) {
      const provider = new Provider(issuer, configuration(pages, lockedOut))
      const callback = provider.callback()
      handle = (request, response) => request.url.startsWith('/interaction/') ? interact(provider, request, response) : callback(request, response)
      return provider
    },
    // A token for a script, with the provider's signature.
    tokenOf (sub) {
      const iat = Math.floor(Date.now() / 1000)
      const signed = [{ alg: 'RS256', kid: 'key' }, { iss: issuer, aud: AUDIENCE, sub, iat, exp: iat + HOUR_S }]
        .map(part => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.')
      return `${signed}.${sign('sha256', Buffer.from(signed), privateKey).toString('base64url')}`
    },
    stop: () => server.close().closeAllConnections()
  }
}
