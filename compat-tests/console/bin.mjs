// The cases of forms.mjs with the bin.

import { deepStrictEqual, doesNotMatch, match, ok, strictEqual } from 'node:assert'
import { button, preview, sees, submitLogin } from './form.mjs'
import { fits } from './layout.mjs'
import { UGLY } from './load.mjs'

const rowOf = (page, topic) => page.locator('tr', { has: page.locator('[data-column=Topic]', { hasText: new RegExp(`^${topic}$`) }) })

export const binCases = ({ admin, api, change, create, open, password, stored }) => {
  async function intoBin (topic) {
    await create(topic, 1, [{ value: 'kept' }])
    await change(`topics/${topic}/deletion`, {})
  }

  return {
    async 'the bin brings a deleted topic back, with its messages and offsets' (page) {
      const [topic, groupId] = ['slipped', UGLY.markup]
      await create(topic, 1, [{ value: 'first' }, { value: 'second' }])
      await admin.setOffsets({ groupId, topic, partitions: [{ partition: 0, offset: '1' }] })
      await open(page, `topics/${topic}`)
      const deletion = await preview(page, 'Delete topic', {})
      match(deletion, /The bin keeps the topic for up to .*only while the disks have room/)
      doesNotMatch(deletion, /undone/)
      await button(page, 'Delete the topic').click()
      await page.getByRole('link', { name: 'Bin', exact: true }).click()
      await rowOf(page, topic).getByText('up to 2').waitFor()
      await fits(page, 'bin')

      const plan = await preview(page, button(rowOf(page, topic), 'Undelete'), {})
      match(plan, /Name\s+slipped\s+Messages\s+up to 2\s+Groups\s+1/)
      ok(plan.includes(groupId), plan)
      await fits(page, 'undelete')
      ok(!(await admin.listTopics()).includes(topic))
      await button(page, 'Bring it back').click()
      await sees(page, 'Brought back the topic slipped')
      await rowOf(page, topic).waitFor({ state: 'detached' })
      deepStrictEqual(await stored(topic), ['0:first', '0:second'])
      strictEqual((await admin.fetchOffsets({ groupId, topics: [topic] }))[0].partitions[0].offset, '1')
      strictEqual(await page.evaluate(() => window.harmed), undefined)
    },

    async 'the bin brings emptied messages back under a chosen name' (page) {
      await create('wiped', 1, [{ value: 'old' }])
      await open(page, 'topics/wiped')
      match(await preview(page, 'Empty topic', {}), /The bin keeps these records/)
      await button(page, 'Delete the messages').click()
      await sees(page, 'Emptied the topic wiped')
      await open(page, 'bin')
      const undelete = button(rowOf(page, 'wiped'), 'Undelete')
      match(await preview(page, undelete, {}), /Name\s+wiped-restored.*wiped stays as it is/s)
      await page.keyboard.press('Escape')
      await page.locator('dialog').waitFor({ state: 'detached' })
      match(await preview(page, undelete, { as: 'rescued' }), /Name\s+rescued/)
      await button(page, 'Bring it back').click()
      await sees(page, 'Brought back the topic rescued')
      deepStrictEqual(await stored('rescued'), ['0:old'])
    },

    async 'the bin is skipped on request, and purged' (page) {
      await create('erased', 1, [{ value: 'secret' }])
      await open(page, 'topics/erased')
      match(await preview(page, 'Delete topic', { skipBin: true }), /cannot be undone, since the deletion skips the bin/)
      await button(page, 'Delete the topic').click()
      await sees(page, 'Deleted the topic erased, and kept nothing')
      // The broker handles deletions in their order, so the bin would have the first topic by the time it has this one.
      await intoBin('regret')
      await open(page, 'bin')
      match(await preview(page, button(rowOf(page, 'regret'), 'Purge'), {}), /up to 1.*cannot be undone/s)
      strictEqual(await rowOf(page, 'erased').count(), 0)
      await button(page, 'Purge for good').click()
      await sees(page, 'Purged regret from the bin')
      strictEqual((await api('bin?find=regret')).found, 0)
    },

    async 'the bin shows a reader her topics, and offers no change' (page) {
      await change('users', { name: 'rita' }, { password })
      await change('acls', { add: [{ principal: 'User:rita', operation: 'READ', kind: 'TOPIC', resource: 'hers' }] })
      for (const topic of ['theirs', 'hers']) await intoBin(topic)
      await page.context().clearCookies()
      await open(page, 'bin')
      await submitLogin(page, 'rita', password)
      await rowOf(page, 'hers').waitFor()
      deepStrictEqual(await page.locator('[data-column=Topic], td button').allTextContents(), ['hers'])
    }
  }
}
