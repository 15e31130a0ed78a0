// The form that sends a message. A field changes line breaks, so the form has marks for all that it cannot hold.
'use strict'

/** The broker's HTTP server closes the connection at a longer address. */
const QUERY_LENGTH_MAX = 300000

/** By default, a key goes by the hash that the topic's keys show. */
const PARTITIONERS = { murmur2: 'by key, as Java', crc32: 'by key, as librdkafka', fnv1a: 'by key, as sarama' }

const NULL_MARK = '‹null›'

/** A field lays out all its text at once. Many more lines, marks or letters beyond ASCII would freeze the page. */
const COSTLY_MAX = 30000

const fitsField = text => text.replace(/[ -~]+/g, '').length <= COSTLY_MAX
const isText = it => it === null || (it.text !== undefined && !it.cut && fitsField(it.text))

/** A decoded key or value is edited as its JSON, unless that may be wrong or would be encoded to other types. */
const isDecoded = it => it?.decoded !== undefined && !it.decoded.doubt && !it.decoded.lossy
const editable = it => (isDecoded(it) ? it.decoded : it)

/** The parameters that encode the key or the value by a subject. The version and the Protobuf message may be undefined. */
const encodingQuery = (name, { subject, version, message }) =>
  parameters({ [`${name}Subject`]: subject, [`${name}Version`]: version, [`${name}Message`]: message })
const encodingOf = it => ({ ...it.schema, message: it.decoded.message })

/**
 * Chooses how the key or the value is sent: by the latest version of one of the topic's subjects, by the schema of the
 * message that is being edited, or as it is typed. Returns the `element`, and the `sample` of the choice.
 * @param chosen the user's choices so far, by the keys of their elements
 */
function encodingChoice (name, subjects, edited, chosen) {
  const all = subjects.filter(({ subject }) => subject.endsWith(`-${name}`))
    .flatMap(({ subject, messages, samples }) => (messages.length > 1 ? messages : [undefined]).map((message, index) => ({ subject, message, sample: samples[index] })))
  if (isDecoded(edited?.[name])) all.push(encodingOf(edited[name]))
  const texts = Object.fromEntries(all.map(one =>
    [encodingQuery(name, one), [`JSON for ${nameOf(one.subject)}`, one.version && `version ${one.version}`, one.message].filter(Boolean).join(', ')]))
  // Other choices make another element, which begins with the first of them.
  const key = `${name} ${Object.keys(texts)}`
  const element = h('span', { 'data-key': key, hidden: all.length === 0, onchange: event => { chosen[key] = event.target.value } },
    choice(`The ${name} is`, `${name}Encoding`, { ...texts, '': 'text without a schema' }))
  return { element, sample: all.find(one => !(key in chosen) || encodingQuery(name, one) === chosen[key])?.sample ?? '' }
}

/** True if the form can hold each byte of a message. In a header's name, U+FFFD may stand for bytes that are not UTF-8. */
const canEdit = message => message.moreHeaders === 0 && isText(editable(message.key)) && isText(editable(message.value)) &&
  message.headers.every(header => !header.cut && !header.name.includes('\ufffd') && isText(header.value))

const inOneLine = text => plain(text).replaceAll('\n', markOf)

/** Shows a header as name:value. The line is never blank, and its first colon ends the name. */
function headerLine ({ name, value }) {
  const text = value === null ? NULL_MARK : inOneLine(value.text)
  return `${inOneLine(name).replaceAll(':', markOf)}:${text}`
}

function headerParameter (line) {
  const [name, value] = line.split(/:(.*)/s, 2)
  const escaped = text => part(unmarked(text).toWellFormed())
  return ['escapedHeader', value === NULL_MARK ? escaped(name) : `${escaped(name)}:${escaped(value)}`]
}

const keyInField = message => inOneLine(editable(message.key)?.text ?? '')

function fillForm (fields, message) {
  fields.hasKey.checked = message.key !== null
  fields.key.value = keyInField(message)
  fields.to.value = message.partition
  fields.value.value = plain(editable(message.value)?.text ?? '')
  fields.tombstone.checked = message.value === null
  fields.headers.value = message.headers.map(headerLine).join('\n')
  for (const name of ['key', 'value'].filter(name => message[name] !== null)) {
    fields[`${name}Encoding`].value = isDecoded(message[name]) ? encodingQuery(name, encodingOf(message[name])) : ''
  }
}

/** Returns the `query` and the `body` of a request for the message in the form. */
function readForm ({ hasKey, key, to, tombstone, headers, value, keyEncoding, valueEncoding }) {
  if (!linesOf(headers).every(line => line.includes(':'))) throw wrongInput('Nothing was sent: write each header as name:value')
  const query = new URLSearchParams(linesOf(headers).map(headerParameter))
  hasKey.checked && query.set('key', unmarked(key.value))
  to.value !== '' && query.set(to.value in PARTITIONERS ? 'partitioner' : 'partition', to.value)
  tombstone.checked && query.set('tombstone', '')
  new URLSearchParams(`${keyEncoding.value}&${valueEncoding.value}`).forEach((text, name) => query.set(name, text))
  if (String(query).length > QUERY_LENGTH_MAX) throw wrongInput('Nothing was sent: the key and the headers are too long for the console')
  return { query, body: unmarked(value.value) }
}

/** The form on a topic's page. It says where its message will go. */
class SendForm {
  chosenEncodings = {}

  /** The message that the form was filled with, if any. */
  edited = null

  /** True while the form chooses the partition: that of the edited message, as long as the key is the same. */
  followsEdited = false

  /** @param send gets a function that reads the form */
  constructor (send) {
    this.send = send
  }

  get fields () {
    return document.querySelector('#send form')?.elements
  }

  edit (message) {
    Object.assign(this, { edited: message, followsEdited: true })
    // The form gets the choices for the message's schema.
    redraw()
    document.getElementById('send').open = true
    fillForm(this.fields, message)
    redraw()
    this.fields.value.focus()
  }

  adjust = ({ target }) => {
    const { hasKey, key, to, value, tombstone } = this.fields
    if (target === key) hasKey.checked = true
    if (target === value) tombstone.checked = false
    if (target === to) this.followsEdited = false
    if (this.followsEdited) {
      const { edited } = this
      const isSameKey = edited.key === null ? !hasKey.checked : hasKey.checked && key.value === keyInField(edited)
      // A new tombstone goes to each partition that has the key.
      to.value = isSameKey && !(tombstone.checked && edited.value !== null) ? edited.partition : ''
    }
    document.querySelector('#send .destination').replaceChildren(this.destination())
  }

  destination () {
    if (!this.fields || this.fields.to.length <= 2) return ''
    const { hasKey, to, tombstone } = this.fields
    if (/^\d/.test(to.value)) return `Goes to partition ${to.value}${this.followsEdited ? `, like message ${placeOf(this.edited)}` : ''}.`
    if (!hasKey.checked) return 'Goes to any partition.'
    return `Goes to the partition of its key${tombstone.checked ? ', and to all others that have the key' : ''}.`
  }

  submit = event => {
    event.preventDefault()
    this.send(() => readForm(this.fields))
  }

  show (partitions, encodings) {
    const details = document.getElementById('sending').content.firstElementChild.cloneNode(true)
    const form = Object.assign(details.querySelector('form'), { onsubmit: this.submit, oninput: this.adjust })
    const { to, hasKey, key, value } = form.elements
    choices(partitions, 'by key').flat().forEach(choice => to.append(choice))
    if (partitions.length > 1) to.firstChild.after(...options(PARTITIONERS))
    const [ofKey, ofValue] = ['key', 'value'].map(name => encodingChoice(name, encodings, this.edited, this.chosenEncodings))
    Object.assign(details.querySelector('.encodings'), { onchange: redraw }).append(ofKey.element, ofValue.element)
    // A field shows its default only until the user types.
    key.defaultValue = inOneLine(ofKey.sample)
    hasKey.defaultChecked = ofKey.sample !== ''
    value.defaultValue = plain(laidOut(ofValue.sample))
    details.querySelector('.destination').append(this.destination())
    return details
  }
}
