// The cases of forms.mjs that send messages.

import { deepStrictEqual, doesNotMatch, match, ok, strictEqual } from 'node:assert'
import { button, sees, setHidden, submitLogin, typeMessage } from './form.mjs'
import { fits } from './layout.mjs'

const PHONE = { width: 360, height: 560 }
const PARCEL = JSON.stringify({ type: 'record', name: 'Parcel', fields: [{ name: 'weight', type: 'int' }] })

// All keys but the last lie where Java's producer puts them.
const MISPLACED = [...Array.from({ length: 120 }, (_, index) => ({ key: `other-${index}`, value: 'x' })), { key: 'order-17', value: 'paid', partition: 5 }]

const isSend = url => url.pathname.endsWith('/messages') && !url.searchParams.has('id')

async function send (page, value) {
  await typeMessage(page, value)
  await button(page, 'Send').click()
}

// True if the element lies on the screen, and the header does not cover it.
const isInSight = element => {
  const { top, bottom } = element.getBoundingClientRect()
  return top >= document.querySelector('header').getBoundingClientRect().bottom && bottom <= innerHeight
}

export const sendCases = ({ change, create, open, password, stored }) => ({
  async 'a send removes the line of the send before, also if the broker has gone' (page) {
    await create('failing', 1)
    await open(page, 'topics/failing')
    await send(page, 'first')
    await sees(page, 'Stored in partition 0')
    const held = Promise.withResolvers()
    await page.route(isSend, held.resolve)
    await send(page, 'second')
    const route = await held.promise
    doesNotMatch(await page.locator('main').innerText(), /Stored in/)
    await page.route('**/live/**', other => other.abort())
    await route.abort()
    await sees(page, 'The message may have been stored')
  },

  async 'a double click stores one message, and so does a key that is held down' (page) {
    await create('doubled', 1)
    await open(page, 'topics/doubled')
    await typeMessage(page, 'clicked')
    await button(page, 'Send').dblclick()
    await sees(page, 'Stored in partition 0')
    // The second half of a double click may also come after the response.
    await button(page, 'Send').hover()
    await page.mouse.down({ clickCount: 2 })
    await page.mouse.up({ clickCount: 2 })
    await typeMessage(page, 'held')
    await page.getByLabel('Key', { exact: true }).focus()
    await page.keyboard.down('Enter')
    await page.locator('.message', { hasText: 'held' }).waitFor()
    await page.keyboard.down('Enter')
    await page.keyboard.up('Enter')
    await send(page, 'last')
    await page.locator('.message', { hasText: 'last' }).waitFor()
    deepStrictEqual(await stored('doubled'), ['0:clicked', '0:held', '0:last'])
  },

  async 'plain bytes are those that the form has now' (page) {
    await create('parcels', 1)
    await change('subjects', { subject: 'parcels-value', schema: PARCEL })
    await open(page, 'topics/parcels')
    await typeMessage(page, 'refused')
    await page.getByLabel('The value is').selectOption('text without a schema')
    await button(page, 'Send').click()
    await button(page, 'Send as plain bytes').waitFor()
    await fits(page, 'form-refused')
    await typeMessage(page, 'edited')
    await button(page, 'Send as plain bytes').click()
    await sees(page, 'Stored in partition 0')
    deepStrictEqual(await stored('parcels'), ['0:edited'])
  },

  async 'a phone shows the result of a send' (page) {
    await create('phoned', 1)
    await page.setViewportSize(PHONE)
    await open(page, 'topics/phoned')
    await typeMessage(page, 'from a phone')
    await button(page, 'Send').evaluate(element => element.scrollIntoView({ block: 'end' }))
    await button(page, 'Send').click()
    ok(await page.getByText('Stored in partition 0').evaluate(isInSight))
    await fits(page, 'form-sent')
  },

  async 'a message is sent again to its own partition, which the question names' (page) {
    await create('repeated', 6, MISPLACED)
    await open(page, 'topics/repeated?find=paid')
    let question
    page.on('dialog', dialog => dialog.accept(question = dialog.message()))
    await page.locator('.message summary').click()
    await button(page, 'Send again').click()
    await sees(page, 'Stored in partition')
    deepStrictEqual(await stored('repeated', 'paid'), ['5:paid', '5:paid'])
    match(question, /to partition 5/)
  },

  async 'an edited message stays in its partition until it gets another key, and the form says so' (page) {
    await create('edited', 6, MISPLACED)
    await open(page, 'topics/edited?find=paid')
    await page.locator('.message summary').click()
    await button(page, 'Edit and send').click()
    await send(page, 'repaid')
    await sees(page, 'Stored in partition')
    deepStrictEqual(await stored('edited', 'paid'), ['5:paid', '5:repaid'])
    await sees(page, /Goes to partition 5, like message 5:\d+/)
    await fits(page, 'form-edited')
    await page.getByLabel('Key', { exact: true }).fill('order-18')
    await sees(page, 'Goes to the partition of its key.')
    strictEqual(await page.locator('#send [name=to]').inputValue(), '')
  },

  async 'a hidden tab neither sends nor keeps a message of the user before' (page) {
    await create('handed', 1)
    const hidden = await page.context().newPage()
    const hideWith = async value => {
      await open(hidden, 'topics/handed')
      await typeMessage(hidden, value)
      await setHidden(hidden, true)
    }
    await hideWith('typed by admin')
    // A login by another page of the host reaches no tab.
    await page.request.post(new URL('login', hidden.url()).href, { headers: { 'X-Ottla-Console': '1' }, data: { name: 'bob', password } })
    await Promise.all([hidden.waitForEvent('load'), button(hidden, 'Send').click()])
    deepStrictEqual(await stored('handed'), [])

    await hideWith('typed by bob')
    await open(page, 'topics')
    await button(page, 'Log out').click()
    await button(hidden, 'Log in').waitFor()
    await submitLogin(page, 'admin', password)
    await hidden.locator('#user', { hasText: 'admin' }).waitFor()
    strictEqual(await hidden.locator('#send [name=value]').inputValue(), '')
  }
})
