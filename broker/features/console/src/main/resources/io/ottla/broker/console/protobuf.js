// Reads Protobuf without a schema: https://protobuf.dev/programming-guides/encoding
// Each function gets the `data` at hand, and the `size` of the whole, which is larger if the broker has cut it off.
'use strict'

/** Each level looks at the bytes of all levels below it. Deeper messages are shown as bytes. */
const NESTING_MAX = 16
const PROTOBUF_LINES_MAX = 10000
const FIELD_NUMBER_MAX = 2 ** 29 - 1
const WIRE_TYPE = { varint: 0, fixed64: 1, sized: 2, fixed32: 5 }

/** Reads from the front of some bytes. A method returns null if they are malformed, or end too soon. */
class WireReader {
  at = 0

  /** True once a read has failed only because the broker has cut the bytes off. */
  isCut = false

  constructor (data, size) {
    Object.assign(this, { data, size })
  }

  has (count) {
    if (this.at + count <= this.data.length) return true
    this.isCut = this.at + count <= this.size
    return false
  }

  varint () {
    for (let [value, shift] = [0n, 0n]; shift < 64n && this.has(1); shift += 7n) {
      const byte = this.data[this.at++]
      value |= BigInt(byte & 0x7f) << shift
      if (byte < 0x80) return value < 2n ** 64n ? value : null
    }
    return null
  }

  take (count) {
    this.at += count
    return this.data.subarray(this.at - count, this.at)
  }

  /** Returns the `text` of a number, or else `data` and `size`. */
  content (type) {
    if (type === WIRE_TYPE.fixed32 || type === WIRE_TYPE.fixed64) {
      const count = type === WIRE_TYPE.fixed32 ? 4 : 8
      return this.has(count) ? { text: wholeOrFloating(this.take(count), true) } : null
    }
    const value = type === WIRE_TYPE.varint || type === WIRE_TYPE.sized ? this.varint() : null
    if (value === null) return null
    if (type === WIRE_TYPE.varint) return { text: String(BigInt.asIntN(64, value)) }
    return value <= this.size - this.at ? { data: this.take(Number(value)), size: Number(value) } : null
  }

  field () {
    const tag = Number(this.varint())
    const number = Math.floor(tag / 8)
    const content = number >= 1 && number <= FIELD_NUMBER_MAX ? this.content(tag % 8) : null
    return content && { number, ...content }
  }
}

/** The fields of a message, without those of nested ones. Null if the bytes are no message. */
function fieldsIn (data, size) {
  const reader = new WireReader(data, size)
  const fields = []
  while (reader.at < data.length && fields.length <= PROTOBUF_LINES_MAX) {
    const next = reader.field()
    if (next === null) return reader.isCut ? fields : null
    fields.push(next)
  }
  return fields
}

/** Yields the lines of a field that may be a text, a message or bytes. */
function * sizedLines ({ number, data, size }, depth) {
  const text = decoded(data, data.length < size)
  const isText = !/[^\P{Cc}\t\n\r]|\ufffd/u.test(text)
  // Many short texts are valid messages, too. A message that looks like text mostly begins with 0a, the tag of field 1.
  const fields = (isText && !/^[\t\n\r]/.test(text)) || depth >= NESTING_MAX ? null : fieldsIn(data, size)
  if (fields === null) {
    yield [depth, `${number}: ${isText ? JSON.stringify(text) : `bytes ${hexOf(data)}`}${data.length < size ? '…' : ''}`]
  } else {
    yield [depth, `${number} {`]
    yield * fieldLines(fields, depth + 1)
    yield [depth, '}']
  }
}

/** Yields the depth and the text of each line. Nested messages are read only as far as their lines are asked for. */
function * fieldLines (fields, depth) {
  for (const one of fields) {
    if (one.data) yield * sizedLines(one, depth)
    else yield [depth, `${one.number}: ${one.text}`]
  }
}

/**
 * Reads what the serializers of a schema registry put first, and returns a line about it. Null if it is malformed.
 *
 *   00 | id of the schema, 4 bytes | count | indexes of the message in the schema
 *
 * The count and the indexes are varints in zigzag encoding. A count of 0 stands for the one index 0.
 */
function registryLine (reader) {
  if (!reader.has(5)) return null
  const id = numbersIn(reader.take(5)).getInt32(1)
  const natural = () => {
    const value = reader.varint()
    return value === null || value % 2n === 1n ? null : Number(value / 2n)
  }
  const count = natural()
  if (count === null || count > NESTING_MAX) return null
  const indexes = count === 0 ? [0] : Array.from({ length: count }, natural)
  return indexes.includes(null) ? null : `schema ${id}, message ${indexes.join('.')}`
}

/** A line for each field. Null if the bytes are not Protobuf. */
function protobufText (data, size) {
  const reader = new WireReader(data, size)
  // No message begins with a zero, since no field has that number.
  const lines = data[0] === 0 ? [registryLine(reader)] : []
  const fields = lines.includes(null) ? null : fieldsIn(data.subarray(reader.at), size - reader.at)
  if (fields === null) return null
  for (const [depth, line] of fieldLines(fields, 0)) {
    if (lines.length === PROTOBUF_LINES_MAX) return `${lines.join('\n')}\n… more fields, which the console does not show`
    lines.push('  '.repeat(depth) + line)
  }
  return lines.join('\n')
}
