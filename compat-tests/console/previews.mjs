// The cases of forms.mjs with previews of changes, and with the advice of the start page.

import { doesNotMatch, match, notStrictEqual } from 'node:assert'
import { button, fillLogin, preview, sees } from './form.mjs'
import { fits } from './layout.mjs'

export const previewCases = ({ admin, change, create, open, producer }) => ({
  async 'a preview warns of a star in a prefix' (page) {
    await open(page, 'access/acls')
    const acl = { principal: 'User:shop', match: 'PREFIXED', READ: true }
    match(await preview(page, 'Add ACLs', { ...acl, resource: 'team.*' }), /use the prefix "team\.".*Add the ACLs anyway/s)
    await fits(page, 'preview-prefix')
    await page.keyboard.press('Escape')
    doesNotMatch(await preview(page, 'Add ACLs', { ...acl, resource: 'team.' }), /anyway/)
  },

  async 'a preview warns of a principal that no client has' (page) {
    await open(page, 'access/acls')
    match(await preview(page, 'Add ACLs', { principal: 'user:shop', resource: 'orders', READ: true }), /Write "User:shop".*anyway/s)
  },

  async 'a preview warns of a password for a super user' (page) {
    await open(page, 'access/users')
    match(await preview(page, 'New user', { user: 'root', password: 'x', again: 'x' }), /super\.users.*Set the password anyway/s)
    await button(page, 'Set the password anyway').click()
    await sees(page, 'Created the user root')
  },

  async 'a quota takes a size with a unit' (page) {
    await open(page, 'access/quotas')
    match(await preview(page, 'Set a quota', { value: '10kB' }), /Afterwards\s+10 kB\/s/)
    await button(page, 'Change the quota').click()
    await page.getByRole('cell', { name: '10 kB/s' }).waitFor()
  },

  async 'a reset names the time zone' (page) {
    await create('timed', 1, [{ value: 'x' }])
    await admin.setOffsets({ groupId: 'timers', topic: 'timed', partitions: [{ partition: 0, offset: '1' }] })
    await open(page, 'groups/timers')
    match(await preview(page, 'Reset offsets', { to: 'time', time: '2026-01-31T12:00' }), /2026-01-31 12:00:00 in Asia\/Tokyo, which is 2026-01-31 03:00:00 UTC/)
    await fits(page, 'preview-time')
    await button(page, 'Back').click()
    await page.getByLabel('Time in Asia/Tokyo').waitFor()
  },

  async 'the focus stays in the page when a change removes its button' (page) {
    await change('acls', { add: [{ principal: 'User:gone', operation: 'READ', kind: 'TOPIC', resource: 'orders' }] })
    await open(page, 'access/users/gone')
    await preview(page, 'Remove', {})
    await button(page, 'Remove the ACL').click()
    await sees(page, 'No ACL found')
    notStrictEqual(await page.evaluate(() => document.activeElement.tagName), 'BODY')
  },

  async 'the commands of the start page have a login' (page) {
    await create('unread', 1)
    await producer.send({ topic: 'unread', messages: Array(2000).fill({ value: 'x', timestamp: String(Date.now() - 600_000) }) })
    await admin.setOffsets({ groupId: 'stopped', topic: 'unread', partitions: [{ partition: 0, offset: '1' }] })
    await open(page, '')
    // The survey of the cluster is renewed every 10 seconds.
    const command = page.locator('.remedy code', { hasText: '--bootstrap-server' }).first()
    match(await command.textContent({ timeout: 60_000 }), /--command-config FILE/)
    await fits(page, 'now-command', '.conditions')
  },

  async 'a mistyped login is reported as such' (page) {
    await change('users', { name: 'ann' }, { password: 'right' })
    const stranger = await (await page.context().browser().newContext()).newPage()
    const reports = []
    await open(page, '')
    for (const [attempt, name] of ['ann', 'anm'].entries()) {
      await open(stranger, '')
      await fillLogin(stranger, name, 'wrong')
      await sees(stranger, 'The name or the password is wrong')
      // A change renews the survey at once.
      await change('topics', { name: `after-${name}` })
      reports.push(await page.locator('.remedy', { hasText: `It happened ${attempt + 1} time` }).textContent({ timeout: 60_000 }))
    }
    await stranger.context().close()
    doesNotMatch(reports.join(), /SCRAM|mechanism/)
    match(reports[0], /the console.*the password of .ann. is wrong/)
    match(reports[1], /the console.*no user has this name/)
  }
})
