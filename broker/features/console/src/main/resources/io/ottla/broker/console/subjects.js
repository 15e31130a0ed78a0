// The pages of the schema registry: its subjects, and the versions of one with their differences.
'use strict'

const DIFFERENCES_MAX = 2000

const subjectPath = name => `subjects/${part(name.toWellFormed())}`
const subjectLink = name => h('a', { href: `#/${subjectPath(name)}` }, nameOf(name))
const versionLink = ({ subject, version }, text = `${nameOf(subject)}, version ${version}`) =>
  h('a', { href: `#/${subjectPath(subject)}/${version}` }, text)

/** A subject's name may end like that of a topic's subject, and still begin with no topic's name. */
const topicOf = subject => (/^[\w.-]{1,249}$/.test(subject.topic ?? '') ? topicLink(subject.topic) : quiet('–'))
const deletedMark = it => it.deleted && [' ', h('span', { class: 'warning' }, 'deleted')]
const versionsOf = subject => [whole.format(subject.versionCount), subject.deletedCount > 0 && quiet(`, ${whole.format(subject.deletedCount)} deleted`)]

const namesSchema = it => it?.schema !== undefined || it?.undecoded !== undefined

/** Names the schema of a key or value, and the reason if it stays bytes or may be decoded wrongly. */
const schemaNote = it => namesSchema(it) && h('span', { class: 'origin' },
  it.schema && [versionLink(it.schema), quiet(`, id ${it.schema.id} `)],
  it.decoded?.doubt && h('span', { class: 'warning' }, plain(it.decoded.doubt)),
  it.undecoded && h('span', { class: it.schema ? 'warning' : 'quiet' }, `Not decoded: ${plain(it.undecoded)}`))

const subjects = () => list('Subjects', 'subjects', {
  values: {},
  fields: change => [h('label', null, h('input', { type: 'checkbox', name: 'deleted', onchange: change }), 'deleted'),
    mayOnAnyTopic('WRITE') && offer('Register a schema', () => schemaRegistration(''))]
}, it => table([
  ['Subject', one => [subjectLink(one.name), deletedMark(one)]], ['Topic', topicOf], ['Type', one => shortened(one.type)],
  ['Versions', versionsOf, 'number'], ['References', one => (one.referenceCount > 0 ? whole.format(one.referenceCount) : quiet('0')), 'number'],
  ['Level', one => one.level], ['Mode', one => one.mode]
], it.subjects, one => one.name, 'No subject found'))

/** A version's text, with JSON on several lines, and then its metadata and rules. */
const readable = schema => [laidOut(schema.text).trimEnd(), ...['metadata', 'ruleSet'].filter(name => schema[name] !== null)
  .map(name => `\n${name}: ${laidOut(schema[name])}`)].join('\n')

/** Two versions may differ only in their references. */
const comparable = schema => [readable(schema),
  ...schema.references.map(one => `reference ${one.name}: ${one.subject}, version ${one.version}`)].join('\n')

function differenceLine ({ sign, text, skipped }) {
  if (skipped) return quiet(`  … ${some(skipped, 'unchanged line')}`)
  const line = `${sign} ${plain(text.slice(0, PIECE).toWellFormed())}${text.length > PIECE ? '…' : ''}`
  return sign === ' ' ? h('span', { class: 'same' }, line) : h(sign === '+' ? 'ins' : 'del', null, line)
}

const REFERENCE_LINE = /^\s*(.+?)\s*=\s*(.+?)\s*:\s*(\d+)\s*$/

function referenceIn (line) {
  const [, name, subject, version] = REFERENCE_LINE.exec(line)
  return { name, subject, version: Number(version) }
}

/** The lines in which a plan differs from the version that the user began with. */
function changesOf (basis, plan) {
  const rows = differences(comparable(basis), comparable({ ...basis, text: plan.schema, references: plan.references }))
  return [h('p', { class: 'none' }, `Differences from version ${basis.version}`),
    h('pre', { class: 'foreign schema', tabindex: 0 }, rows.slice(0, DIFFERENCES_MAX).map(differenceLine))]
}

/** @param basis the version whose text the form begins with, if any */
const schemaRegistration = (name, basis) => ({
  path: 'subjects',
  verb: 'Register the schema',
  fields: () => [
    field('Subject', { name: 'subject', required: true, value: inOneLine(name), placeholder: 'TOPIC-value' }),
    choice('Type', 'type', { AVRO: 'Avro', PROTOBUF: 'Protobuf', JSON: 'JSON Schema' }, basis?.type),
    h('label', { class: 'wide' }, 'Schema', h('textarea', { name: 'schema', rows: 12, required: true, spellcheck: 'false' }, basis && laidOut(basis.text))),
    h('label', { class: 'wide' }, 'References, one in each line', h('textarea', { name: 'references', rows: 2, spellcheck: 'false', placeholder: 'name=subject:version' },
      basis?.references.map(one => `${one.name}=${one.subject}:${one.version}`).join('\n')))
  ],
  adjust: ({ references }) => references.setCustomValidity(linesOf(references).every(line => REFERENCE_LINE.test(line)) ? '' : 'Write each line as name=subject:version.'),
  wish: ({ subject, type, schema, references }) =>
    ({ subject: nameTypedIn(subject), schemaType: type.value, schema: schema.value, references: linesOf(references).map(referenceIn) }),
  preview: plan => [
    figures(['Subject', nameOf(plan.subject)], ['Type', plan.schemaType], ['Version', plan.version]),
    h('p', null, plan.known ? 'The subject has this schema already, so nothing changes.' : "The schema is valid, and meets the subject's compatibility level."),
    ...basis && !plan.known ? changesOf(basis, plan) : []
  ],
  outcome: done => ['Registered ', versionLink(done), ` with the id ${done.id}`]
})

const LEVELS = {
  BACKWARD: 'Consumers with a new version can read records of the last one.',
  BACKWARD_TRANSITIVE: 'Consumers with a new version can read records of all earlier ones.',
  FORWARD: 'Consumers with the last version can read records of a new one.',
  FORWARD_TRANSITIVE: 'Consumers with any earlier version can read records of a new one.',
  FULL: "A new version and the last one can read each other's records.",
  FULL_TRANSITIVE: "A new version and all earlier ones can read each other's records.",
  NONE: 'Any new version is accepted, even one at which consumers fail.'
}
const DEFAULT_LEVEL = "the registry's default"

/** May break after the underscore. */
const levelName = level => level.split(/(?<=_)/).map(word => [word, h('wbr')])

const levelChange = subject => ({
  subject: nameOf(subject.name),
  path: `${subjectPath(subject.name)}/level`,
  verb: 'Change the level',
  fields: () => [choice('Compatibility', 'level', { ...Object.fromEntries(Object.keys(LEVELS).map(name => [name, name])), '': DEFAULT_LEVEL }, subject.level)],
  wish: ({ level }) => ({ level: level.value || null }),
  preview: plan => [
    figures(['Now', levelName(plan.before)], ['Afterwards', levelName(plan.level ?? DEFAULT_LEVEL)]),
    h('p', { class: plan.level === 'NONE' && 'warning' }, LEVELS[plan.level], ' Versions that exist are not checked again.')
  ],
  outcome: done => `Set the level of ${nameOf(subject.name)} to ${done.level ?? DEFAULT_LEVEL}`
})

/** The topic whose ACLs hold for a subject: its own, or else the subject's name without the context. */
const aclTopicOf = subject => subject.topic ?? subject.name.replace(/^:\.[^:]*:/, '')

class Subject {
  resources = it => [['topic', aclTopicOf(it)]]

  /** @param wanted the number of the version to show; the latest if there is none */
  constructor (name, wanted) {
    Object.assign(this, { name, wanted, title: nameOf(name), path: () => subjectPath(name), other: undefined, loaded: '' })
  }

  /** Asks for the texts when the user or the registry has changed what they are. */
  async add (it) {
    const number = this.wanted ?? it.latest
    const other = it.versions.find(one => one.version === this.other) ?? it.versions.find(one => one.version < number)
    const state = JSON.stringify([number, other, it.versions])
    if (state === this.loaded) return
    const read = version => ask(`${this.path()}/schema?version=${version}`)
    const [shown, compared] = await Promise.all([read(number), other && read(other.version)])
    const [older, newer] = compared?.version > number ? [shown, compared] : [compared, shown]
    Object.assign(this, { shown, compared, loaded: state, pieces: piecesOf(plain(readable(shown))), rows: compared && differences(comparable(older), comparable(newer)) })
  }

  compare = event => {
    this.other = Number(event.target.value)
    refresh()
  }

  showDifferences (it) {
    const { shown, compared, rows } = this
    const others = it.versions.filter(one => one.version !== shown.version)
    const [from, to] = [shown.version, compared?.version].sort((a, b) => a - b)
    return others.length > 0 && section(compared ? `Differences from version ${from} to ${to}` : 'Differences',
      h('form', { 'data-key': `compare ${shown.version}` }, h('label', null, 'Compare with', h('select', { onchange: this.compare },
        h('option', { value: '', hidden: true, selected: !compared }, 'a version'),
        others.map(({ version }) => h('option', { value: version, selected: version === compared?.version, 'data-key': version }, `version ${version}`))))),
      rows?.length === 0 && h('p', { class: 'none' }, 'None'),
      rows?.length > 0 && h('pre', { class: 'foreign schema', tabindex: 0 }, rows.slice(0, DIFFERENCES_MAX).map(differenceLine)),
      more((rows?.length ?? 0) - DIFFERENCES_MAX, ' lines are left out'))
  }

  showVersion () {
    const { shown, pieces } = this
    return section([`Version ${shown.version} `, quiet(`id ${shown.id}`), deletedMark(shown)],
      h('pre', { class: 'foreign schema', tabindex: 0 }, pieces.length === 1 ? pieces : pieces.map(piece => h('span', { class: 'piece' }, piece))),
      shown.references.length > 0 && table([['Reference', one => shortened(one.name)], ['Refers to', one => versionLink(one)]],
        shown.references, one => shown.references.indexOf(one)),
      shown.referrerCount > 0 && h('p', { class: 'origin' }, 'Referred to by ', shown.referrers.map((one, index) => [index > 0 && '; ', versionLink(one)]),
        shown.referrerCount > shown.referrers.length && ` and ${whole.format(shown.referrerCount - shown.referrers.length)} more`))
  }

  show (it) {
    return [
      head([this.title, deletedMark(it)],
        it.mode === 'READWRITE' && mayOnTopic(aclTopicOf(it), 'WRITE') && offer('New version', () => schemaRegistration(this.name, this.shown)),
        !it.mode.startsWith('READONLY') && mayOnTopic(aclTopicOf(it), 'ALTER_CONFIGS') && offer('Set the level', () => levelChange(it))),
      figures(['Topic', topicOf(it)], ['Type', shortened(it.type)], ['Versions', versionsOf(it)], ['Level', levelName(it.level)], ['Mode', it.mode]),
      h('div', { class: 'halves' }, this.showVersion(), this.showDifferences(it)),
      section('Versions', table([
        ['Version', one => [versionLink({ subject: this.name, ...one }, `Version ${one.version}`), deletedMark(one)]],
        ['Id', one => one.id, 'number'], ['Type', one => shortened(one.type)], ['GUID', one => quiet(one.guid)]
      ], it.versions, one => one.version), more(it.versionCount - it.versions.length, ', which are older'))
    ]
  }
}
