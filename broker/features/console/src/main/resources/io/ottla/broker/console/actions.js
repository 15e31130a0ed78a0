// The changes that a Dialog can make.
'use strict'

const field = (text, properties, kind) =>
  h('label', { class: kind }, text, h('input', { autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false', ...properties }))
const choice = (text, name, texts, chosen) => h('label', null, text,
  h('select', { name }, Object.entries(texts).map(([value, words]) => h('option', { value, selected: value === chosen }, words))))

/** A name that the page has filled in stays as it is, with its blanks and marked characters. */
const nameTypedIn = input => unmarked(input.value === input.defaultValue ? input.value : input.value.trim())
const numberIn = input => (input.value === '' ? null : Number(input.value))
const suggestions = (id, names) => h('datalist', { id }, names.map(value => h('option', { value })))

/** Shows or hides a field. A hidden one is disabled, so that the form does not demand it. */
function reveal (input, isShown) {
  input.disabled = input.closest('label').hidden = !isShown
}

/** The value of a setting. Times and sizes are also given in words, where a missing zero stands out. */
function settingValue (name, value) {
  if (value === null || value === '') return h('i', { class: 'quiet' }, value === null ? 'not set' : 'empty')
  const inWords = name.endsWith('.ms') ? span : name.endsWith('.bytes') ? bytes : null
  return [plain(value), inWords && value >= 1000 && value <= Number.MAX_SAFE_INTEGER && quiet(` (${inWords(Number(value))})`)]
}

const messagesUpTo = count => (count === null ? 'unknown' : count === 0 ? 'none' : `up to ${whole.format(count)}`)

const linesOf = input => input.value.split('\n').filter(line => line.trim() !== '')

const topicCreation = () => ({
  path: 'topics',
  verb: 'Create the topic',
  fields: () => [
    field('Name', { name: 'topic', required: true }, 'wide'),
    field('Partitions', { name: 'partitions', type: 'number', min: 1, placeholder: 'default' }),
    field('Replicas', { name: 'replicas', type: 'number', min: 1, placeholder: 'default' }),
    h('label', { class: 'wide' }, 'Settings, one in each line', h('textarea', { name: 'settings', rows: 3, spellcheck: 'false', placeholder: 'cleanup.policy=compact' }))
  ],
  adjust: ({ settings }) => settings.setCustomValidity(linesOf(settings).every(line => line.includes('=')) ? '' : 'Write each line as name=value.'),
  wish: ({ topic, partitions, replicas, settings }) => ({
    name: topic.value.trim(),
    partitions: numberIn(partitions),
    replicas: numberIn(replicas),
    settings: Object.fromEntries(linesOf(settings).map(line => line.split(/=(.*)/, 2).map(half => half.trim())))
  }),
  preview: plan => [
    figures(['Name', plan.name], ['Partitions', plan.partitions ?? 'default'], ['Replicas', plan.replicas ?? 'default']),
    table([['Setting', ([name]) => name], ['Value', ([name, value]) => settingValue(name, value)]],
      Object.entries(plan.settings), ([name]) => name, 'All settings have their defaults.')
  ],
  outcome: done => ['Created the topic ', topicLink(done.name)]
})

/** The size and the readers come from the topic's page, and are left out if that still shows an earlier topic of the name. */
const topicDeletion = topic => ({
  subject: topic.name,
  path: `topics/${part(topic.name)}/deletion`,
  verb: 'Delete the topic',
  next: '#/topics',
  returnsWith: ' without its messages',
  fields: () => [h('p', null, 'This deletes the topic with all its messages and settings, and the offsets that groups have in it. Stop its producers first.'),
    h('div', null, mayOnTopic(topic.name, 'ALTER_CONFIGS', 'DESCRIBE_CONFIGS') &&
      h('label', { class: 'check' }, h('input', { name: 'skipBin', type: 'checkbox' }), 'skip the bin, and erase the messages'))],
  wish: ({ skipBin }) => ({ skipBin: skipBin?.checked }),
  preview: plan => [
    figures(['Topic', plan.topic], ['Partitions', whole.format(plan.partitionCount)],
      ['Messages', messagesUpTo(plan.recordCount)]),
    h('div', null, plan.id === topic.id && figures(sizeFigure(topic), ['Read by', readers(topic, topic)])),
    h('p', { class: 'warning' }, plain(plan.fate.text), plan.recordCount !== 0 && ' Messages that arrive meanwhile are deleted too.',
      topic.tiers && ' The messages in the bucket are deleted, too.')
  ],
  outcome: done => `Deleted the topic ${done.topic}${done.skipBin ? ', and kept nothing in the bin' : ''}`
})

const losesRecords = plan => plan.loss?.none === false

/** Tells which records a change deletes, which groups have not read them, and whether the bin keeps them. */
const lossNote = plan => h('p', { class: losesRecords(plan) ? 'loss warning' : 'loss' }, plan.loss && plain(plan.loss.text), losesRecords(plan) && ` ${plain(plan.loss.fate.text)}`)

const topicEmptying = topic => ({
  subject: topic.name,
  path: `topics/${part(topic.name)}/emptying`,
  verb: 'Delete the messages',
  isFinal: true,
  fields: () => [h('p', null, 'This deletes all messages. The topic, its settings and the offsets of groups stay.')],
  wish: () => ({}),
  preview: plan => [
    figures(['Topic', plan.topic], ['Messages', messagesUpTo(plan.recordCount)]),
    h('div', null, plan.id === topic.id && figures(['Read by', readers(topic, topic)])),
    lossNote(plan),
    h('p', null, 'Messages that arrive after this preview stay.')
  ],
  outcome: done => `Emptied the topic ${done.topic}`
})

const topicGrowth = topic => ({
  subject: topic.name,
  path: `topics/${part(topic.name)}/partitions`,
  verb: 'Add the partitions',
  fields: () => [field('Partitions in all', { name: 'partitions', type: 'number', min: topic.partitionCount + 1, value: topic.partitionCount + 1, required: true })],
  wish: ({ partitions }) => ({ partitions: numberIn(partitions) }),
  preview: plan => [
    figures(['Now', whole.format(plan.before)], ['Afterwards', whole.format(plan.partitions)]),
    h('p', { class: 'warning' }, "This cannot be undone. Keys move to other partitions, so a key's new messages may be read before its old ones.")
  ],
  outcome: done => `Added ${some(done.partitions - done.before, 'partition')} to ${topic.name}`
})

/** No preview can count the records that compaction removes. A removed policy may give way to one that compacts. */
const beginsCompaction = plan => /^(log\.)?cleanup\.policy$/.test(plan.name) && !plan.before?.includes('compact') && (plan.value ?? plan.inherited ?? '').includes('compact')

/** Changes a setting of the topic, group or broker at an address. */
const settingChange = (address, subject) => ({
  subject,
  path: `${address}/settings`,
  verb: 'Change the setting',
  async fields () {
    this.settings = (await ask(`${this.path}?changeable`)).settings
    return [
      field('Setting', { name: 'setting', list: 'settings', required: true, placeholder: 'part of a name' }, 'wide'),
      suggestions('settings', this.settings.map(one => one.name)),
      field('Value', { name: 'value' }, 'wide'),
      h('label', { class: 'check' }, h('input', { name: 'remove', type: 'checkbox' }), 'remove it, and use the default')
    ]
  },
  adjust ({ setting, value, remove }, changed) {
    const chosen = this.settings.find(one => one.name === setting.value.trim())
    if (changed === setting) {
      remove.checked = false
      if (chosen) value.value = chosen.value ?? ''
    }
    reveal(remove, chosen?.own)
    value.disabled = remove.checked
  },
  wish: ({ setting, value, remove }) => ({ name: setting.value.trim(), value: remove.checked ? null : value.value.trim() }),
  preview: plan => [
    h('p', { class: 'foreign' }, plan.name),
    figures(['Now', settingValue(plan.name, plan.before)], ['Afterwards', plan.value === null ? plan.inherited ?? 'the default' : settingValue(plan.name, plan.value)]),
    lossNote(plan),
    h('p', { class: 'warning' }, beginsCompaction(plan) && 'Compaction keeps only the last record of each key. Changing the setting back does not restore the others.')
  ],
  isRisky: losesRecords,
  outcome: done => (done.value === null ? `Removed ${done.name} for ${subject}` : [`Set ${done.name} for ${subject} to `, settingValue(done.name, done.value)])
})

function effectOf (offsets) {
  const moved = sign => sum(offsets, at => (at.from === null ? 0 : Math.max(0, sign * (at.to - at.from))))
  return figures(['Read again', whole.format(moved(-1))], ['Skipped', whole.format(moved(1)), moved(1) > 0 ? 'warning' : null],
    ['Lag afterwards', whole.format(sum(offsets, at => at.lag))])
}

/** @param topics those of the group that the user may read */
const offsetReset = (group, topics) => ({
  subject: nameOf(group.name),
  path: `groups/${part(group.name)}/offsets`,
  verb: 'Reset the offsets',
  fields: () => [
    h('label', null, 'Go to', h('select', { name: 'to' },
      options({ earliest: 'the earliest record', latest: 'the end', time: 'a time', offset: 'an offset', shift: 'some records on or back' }))),
    field(`Time in ${TIME_ZONE}`, { name: 'time', type: 'datetime-local', step: 1, required: true }),
    field('Offset', { name: 'offset', type: 'number', min: 0, required: true }),
    field('Records (negative goes back)', { name: 'shift', type: 'number', required: true }),
    field('Topic', { name: 'topic', list: 'topics', placeholder: 'all that the group has read', required: topics.length === 0, value: group.positions.some(at => !topics.includes(at.topic)) && topics[0] }, 'wide'),
    suggestions('topics', topics),
    field('Partition', { name: 'partition', type: 'number', min: 0, placeholder: 'all' })
  ],
  adjust: fields => ['time', 'offset', 'shift'].forEach(name => reveal(fields[name], fields.to.value === name)),
  wish: ({ to, time, offset, shift, topic, partition }) => ({
    to: to.value,
    value: { time: Date.parse(time.value), offset: numberIn(offset), shift: numberIn(shift) }[to.value],
    topic: topic.value.trim() || null,
    partition: numberIn(partition)
  }),
  preview: ({ offsets }, wish) => [
    h('p', null, wish.to === 'time' && `To ${zonedTime(wish.value)}.`),
    effectOf(offsets),
    h('p', { class: 'none' }, offsets.some(at => at.from === null) && 'The first two numbers leave out partitions in which the group has no offset yet.'),
    h('p', { class: 'warning' }, group.deliveries && 'All records from the new offsets on are delivered, also those that were accepted before.'),
    h('div', { class: 'rows', tabindex: 0, role: 'group', 'aria-label': 'Offsets' }, table([['Topic', at => at.topic], ['Partition', at => at.partition, 'number'],
      ['From', at => (at.from === null ? quiet('none') : whole.format(at.from)), 'number'], ['To', at => whole.format(at.to), 'number']],
    offsets, at => `${at.topic} ${at.partition}`))
  ],
  outcome: done => `Reset ${nameOf(done.group)} in ${some(done.offsets.length, 'partition')}`
})

const groupDeletion = group => ({
  subject: nameOf(group.name),
  path: `groups/${part(group.name)}/deletion`,
  verb: 'Delete the group',
  next: '#/groups',
  fields: () => [h('p', null, 'This deletes the group and its offsets, also in topics that you may not see. The messages stay.')],
  wish: () => ({}),
  preview: plan => [
    figures(['Group', nameOf(plan.group)], ['Offsets', `in ${some(plan.partitionCount, 'partition')}`]),
    h('p', { class: 'warning' }, 'This cannot be undone. A consumer that comes back may skip records, or read them again.')
  ],
  outcome: done => `Deleted the group ${nameOf(done.group)}`
})
