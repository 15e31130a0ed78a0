// The cases of forms.mjs that read, search and save messages.

import { deepStrictEqual, match, notStrictEqual, strictEqual } from 'node:assert'
import { readFile } from 'node:fs/promises'
import { button, sees } from './form.mjs'
import { fits } from './layout.mjs'

const HOUR_MS = 3_600_000

const many = (count, messageAt) => Array.from({ length: count }, (_, index) => messageAt(index))
const places = page => page.locator('.message .place').allTextContents()
const hasRows = (page, count) => page.waitForFunction(count => document.querySelectorAll('.message').length === count, count)

async function turn (page, name) {
  const before = String(await places(page))
  await button(page, name).click()
  await page.waitForFunction(before => String([...document.querySelectorAll('.message .place')].map(place => place.textContent)) !== before, before)
}

// Returns the places on this page and on all that a button leads to.
async function walk (page, name) {
  const all = await places(page)
  for (let turns = 0; turns < 12 && await button(page, name).count() > 0; turns++) {
    await turn(page, name)
    all.push(...await places(page))
  }
  return [all.length, new Set(all).size]
}

// Returns the name of the focused element, after the page has been drawn anew.
async function focusAfterRefresh (page) {
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))
  await page.waitForResponse(answer => answer.url().includes('/live/'))
  return page.evaluate(() => document.activeElement.tagName === 'BUTTON' ? document.activeElement.textContent : document.activeElement.tagName)
}

export const listCases = ({ create, open }) => ({
  async 'older pages show each message once, although one has an old timestamp' (page) {
    const nowMs = Date.now() - HOUR_MS
    await create('aged', 3, many(301, index => ({ partition: index % 3, value: 'x', timestamp: String(index === 270 ? nowMs - HOUR_MS : nowMs + index) })))
    await open(page, 'topics/aged')
    await hasRows(page, 50)
    deepStrictEqual(await walk(page, 'Older'), [301, 301])
    deepStrictEqual(await walk(page, 'Newer'), [301, 301])
  },

  async 'pages lead forward from an offset and from a time, and to the newest messages' (page) {
    const firstMs = Date.now() - HOUR_MS
    await create('paged', 2, many(160, index => ({ partition: index % 2, value: 'x', timestamp: String(firstMs + 1000 * index) })))
    await open(page, 'topics/paged?offset=20')
    deepStrictEqual(await walk(page, 'Newer'), [120, 120])
    await open(page, `topics/paged?time=${firstMs - 1000}`)
    await page.locator('.place', { hasText: /^0:0$/ }).waitFor()
    await turn(page, 'Newer')
    await fits(page, 'list-paged', 'section:has(.messages)')
    const second = await places(page)
    await page.reload()
    await hasRows(page, 50)
    deepStrictEqual(await places(page), second)
    await turn(page, 'Newest')
    deepStrictEqual([(await places(page))[0], await page.locator('[name=from]').inputValue()], ['1:79', 'newest'])
  },

  async 'a search says if it has covered only a part of the topic' (page) {
    await create('sparse', 1, many(2500, index => ({ value: index % 250 === 0 ? 'needle' : 'hay' })))
    await open(page, 'topics/sparse?find=needle')
    await sees(page, 'Found 8 messages in a part of the topic')
    await fits(page, 'list-part', 'section:has(.messages)')
    await create('small', 1, [{ value: 'needle' }, { value: 'hay' }])
    await open(page, 'topics/small?find=needle')
    await sees(page, 'Found 1 of all 2 messages')
  },

  async 'a search of the whole topic keeps its matches' (page) {
    await create('dense', 1, many(1050, () => ({ value: 'needle' })))
    await open(page, 'topics/dense?find=needle&all=true')
    for (let count = 200; count <= 1000; count += 100) {
      await button(page, 'Find the next').click()
      await hasRows(page, count)
    }
    await button(page, 'Drop these, and find the next').click()
    await sees(page, 'Searched to the end: 1,050 found in 1,050 messages, the last 50 shown')
  },

  async 'a search that is only typed holds for the saved file' (page) {
    await create('saved', 1, ['red', 'green', 'red'].map(value => ({ value })))
    await open(page, 'topics/saved')
    await page.getByRole('searchbox').pressSequentially('green')
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, /^Save/).click()])
    deepStrictEqual((await readFile(await download.path(), 'utf8')).trimEnd().split('\n').map(line => JSON.parse(line).value), ['green'])
  },

  async 'an opened message shows its whole key' (page) {
    const key = `tenant-4711/${'customer/'.repeat(20)}end`
    await create('keyed', 1, [{ key, value: 'x' }])
    await open(page, 'topics/keyed')
    await page.locator('.message summary').click()
    const isWhole = all => all.some(element => element.checkVisibility() && element.scrollWidth <= element.clientWidth)
    strictEqual(await page.getByText(key).evaluateAll(isWhole), true)
    await fits(page, 'list-key', 'section:has(.messages)')
  },

  async 'the focus stays near a button that goes, and passes to no other button' (page) {
    await create('focused', 1, many(51, index => ({ value: index === 0 ? 'x'.repeat(3000) : 'x' })))
    await open(page, 'topics/focused')
    await button(page, 'Older').press('Enter')
    await hasRows(page, 1)
    match(await focusAfterRefresh(page), /^(P|DIV|SECTION)$/)
    await page.locator('.message summary').click()
    await button(page, /^Show all/).press('Enter')
    await button(page, /^Show all/).waitFor({ state: 'detached' })
    strictEqual(await focusAfterRefresh(page), 'P')
    await button(page, 'Newest').press('Enter')
    await hasRows(page, 50)
    notStrictEqual(await focusAfterRefresh(page), 'BODY')
  }
})
