// Reads bytes as hexadecimal, as text and as numbers. Each function returns plain text.
'use strict'

const DUMP_WIDTH = 16
const UUID_TEXT = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i
const HEX_DIGITS = Array.from({ length: 256 }, (unused, byte) => byte.toString(16).padStart(2, '0'))

/** The bytes that the broker has sent of a key or value. */
function dataOf (it) {
  if (it.text !== undefined) return new TextEncoder().encode(it.text)
  const characters = atob(it.base64)
  return new Uint8Array(characters.length).map((zero, at) => characters.charCodeAt(at))
}

const hexOf = (data, between = ' ') => Array.from(data, byte => HEX_DIGITS[byte]).join(between)
const numbersIn = data => new DataView(data.buffer, data.byteOffset, data.length)

/** Bytes that are not UTF-8 become U+FFFD. In a part of a text, a last character that is cut off is left out. */
const decoded = (data, isPart) => new TextDecoder('utf-8', { ignoreBOM: true }).decode(data, { stream: isPart })

/** Lines with a position, bytes in hexadecimal, and the same bytes in ASCII. */
function hexDump (data) {
  const digits = Math.max(4, (data.length - 1).toString(16).length)
  const lines = []
  for (let at = 0; at < data.length; at += DUMP_WIDTH) {
    const row = data.subarray(at, at + DUMP_WIDTH)
    const ascii = String.fromCharCode(...row).replace(/[^ -~]/g, '.')
    lines.push(`${at.toString(16).padStart(digits, '0')}  ${hexOf(row).padEnd(3 * DUMP_WIDTH)} ${ascii}`)
  }
  return lines.join('\n')
}

const doubleText = number => (Object.is(number, -0) ? '-0' : String(number))

/** The fewest digits that stand for the same float. As a double, the float 0.1 is 0.10000000149011612. */
function floatText (number) {
  const rounded = [1, 2, 3, 4, 5, 6, 7, 8, 9].map(digits => Number(number.toPrecision(digits)))
  return doubleText(rounded.find(candidate => Object.is(Math.fround(candidate), number)) ?? number)
}

/** Both meanings of four or eight bytes. A long is a BigInt, since a Number has only 53 bits. */
function wholeOrFloating (data, isLittleEndian) {
  const numbers = numbersIn(data)
  return data.length === 4
    ? `int ${numbers.getInt32(0, isLittleEndian)} or float ${floatText(numbers.getFloat32(0, isLittleEndian))}`
    : `long ${numbers.getBigInt64(0, isLittleEndian)} or double ${doubleText(numbers.getFloat64(0, isLittleEndian))}`
}

/** Reads what Kafka's serializers write, by its length. Null for all else. Kafka writes a UUID as text, and others in 16 bytes. */
function numberText (data) {
  switch (data.length) {
    case 1: return `byte ${numbersIn(data).getInt8(0)}`
    case 2: return `short ${numbersIn(data).getInt16(0)}`
    case 4: case 8: return wholeOrFloating(data, false)
    case 16: return `UUID ${hexOf(data, '').replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')}`
    case 36: return UUID_TEXT.test(decoded(data)) ? `UUID ${decoded(data)}` : null
    default: return null
  }
}
