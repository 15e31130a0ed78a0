// The bin: its list, and the undelete and the purge of an entry.
'use strict'

const DELETED_PARTS = { topic: 'the topic', 'old-records': 'old messages' }

const topicUndelete = entry => ({
  subject: entry.topic,
  path: `bin/${part(entry.topic)}/undelete`,
  verb: 'Bring it back',
  busy: 'Bringing it back. Producers wait until the topic is complete…',
  silence: 'The broker has not responded yet, and may still be at work. To finish an undelete that was interrupted, make a new preview.',
  fields: () => [
    h('p', null, entry.kind === 'topic' ? 'This brings back the topic with its messages, its settings, and the offsets of its groups.' : 'This puts the old messages into a new topic, at their offsets.'),
    field('Name', { name: 'as', placeholder: entry.kind === 'topic' ? `${entry.topic}, or ${entry.topic}-restored if that is taken` : `${entry.topic}-restored` }, 'wide')
  ],
  wish: ({ as }) => ({ id: entry.id, as: as.value.trim() || null }),
  preview: plan => [
    figures(['Name', plan.as], ['Messages', messagesUpTo(plan.recordCount)], ['Groups', whole.format(plan.groupCount)]),
    h('p', null, plan.groupCount > 0 && ['These groups get their offsets: ', plan.groups.map((name, index) => [index > 0 && ', ', foreignName(name)]),
      plan.groupCount > plan.groups.length && ` and ${whole.format(plan.groupCount - plan.groups.length)} more`]),
    ...plan.notes.map(note => h('p', null, plain(note)))
  ],
  outcome: done => ['Brought back the topic ', topicLink(done.as), done.notes.length > 0 && h('span', { class: 'warning' }, `. ${plain(done.notes.join(' '))}`)]
})

const binPurge = entry => ({
  subject: entry.topic,
  path: `bin/${part(entry.topic)}/purge`,
  verb: 'Purge for good',
  isFinal: true,
  fields: () => [h('p', null, `This erases what the bin has of the topic with the id ${entry.id}.`)],
  wish: () => ({ id: entry.id }),
  preview: plan => [
    figures(['Topic', plan.topic], ['Messages', messagesUpTo(sum(plan.entries, one => one.recordCount))], ['On disk', bytes(sum(plan.entries, one => one.bytes))]),
    h('p', { class: 'warning' }, 'This cannot be undone.')
  ],
  outcome: done => [`Purged ${done.topic} from the bin`, done.warnings.length > 0 && h('span', { class: 'warning' }, `. ${plain(done.warnings.join(' '))}`)]
})

const binOffers = entry => h('div', { class: 'actions' },
  mayOnCluster('ALTER') && mayOnTopic(entry.topic, 'READ') && offer('Undelete', () => topicUndelete(entry)),
  mayOnTopic(entry.topic, 'DELETE') && offer('Purge', () => binPurge(entry)))

const bin = () => ({
  ...list('Bin', 'bin', { values: {}, fields: () => [] }, it => [
    table([
      ['Topic', entry => entry.topic], ['Deleted', entry => DELETED_PARTS[entry.kind]],
      ['Messages', entry => messagesUpTo(entry.recordCount), 'number'], ['On disk', entry => bytes(entry.bytes), 'number'],
      ['Since', entry => wholeTime(entry.deletedMs)], ['Until', entry => wholeTime(entry.expiresMs)],
      canChange() && ['Change', binOffers]
    ], it.bin, entry => `${entry.kind} ${entry.id}`, it.hasBin ? 'Nothing found that you may see' : 'This cluster has no bin'),
    h('div', null, it.notes.map(note => h('p', { class: 'warning' }, `Note: ${plain(note)}.`))),
    h('p', { class: 'none' }, it.bin.length > 0 && 'When a disk needs the room, the oldest messages go sooner.')
  ]),
  resources: it => it.bin.map(entry => ['topic', entry.topic])
})
