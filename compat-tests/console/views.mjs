// Tries the readers of binary keys and values, and the comparison of texts, without a browser. Prints a line for each
// case: PASS or FAIL, its name and the reason.

import { match, ok, strictEqual } from 'node:assert'
import { createContext, runInContext } from 'node:vm'
import { runScripts } from './sources.mjs'

const context = createContext({ TextDecoder, TextEncoder, atob })
runScripts(context, ['binary.js', 'protobuf.js', 'differences.js'])
const { dataOf, differences, hexDump, numberText, protobufText } = runInContext('({ dataOf, differences, hexDump, numberText, protobufText })', context)

const hex = text => Buffer.from(text.replaceAll(' ', ''), 'hex')
const protobuf = (data, size = data.length) => protobufText(data, size)
const varint = number => (number < 0x80 ? [number] : [number & 0x7f | 0x80, ...varint(number >>> 7)])
const nested = data => Buffer.concat([Buffer.from([0x0a, ...varint(data.length)]), data])
let failures = 0

function check (name, run) {
  try {
    run()
    console.log(`PASS\t${name}`)
  } catch (error) {
    failures++
    console.log(`FAIL\t${name}\t${error.message.replace(/\s+/g, ' ').slice(0, 300)}`)
  }
}

check('the dump has the stored bytes, whether the broker sends text or base64', () => {
  strictEqual(hexDump(dataOf({ text: '\ufeffé <b>0123456789' })),
    '0000  ef bb bf c3 a9 20 3c 62 3e 30 31 32 33 34 35 36  ..... <b>0123456\n' +
    '0010  37 38 39                                         789')
  match(hexDump(dataOf({ base64: '/wBB' })), /^0000 {2}ff 00 41 +\.\.A$/)
})

check('numbers are read as Kafka writes them, and exactly', () => {
  for (const [data, text] of Object.entries({
    fffe: 'short -2',
    '3dcccccd': 'int 1036831949 or float 0.1',
    '80000000': 'int -2147483648 or float -0',
    '7fc00000': 'int 2143289344 or float NaN',
    '7fffffffffffffff': 'long 9223372036854775807 or double NaN',
    c00921fb54442d18: 'long -4609115380302729960 or double -3.141592653589793',
    '123e4567e89b12d3a456426614174000': 'UUID 123e4567-e89b-12d3-a456-426614174000',
    '010203': null
  })) strictEqual(numberText(hex(data)), text)
  strictEqual(numberText(Buffer.from('123e4567-e89b-12d3-a456-426614174000')), 'UUID 123e4567-e89b-12d3-a456-426614174000')
  strictEqual(numberText(Buffer.from('x'.repeat(36))), null)
})

check('Protobuf shows each wire type, texts and nested messages', () => {
  strictEqual(protobuf(hex('08 9601  12 02 6869  1a 03 089601  20 feffffffffffffffff01  28 8180808080808010  35 0000c03f  3a 02 ff00  42 00')),
    '1: 150\n2: "hi"\n3 {\n  1: 150\n}\n4: -2\n5: 9007199254740993\n6: int 1069547520 or float 1.5\n7: bytes ff 00\n8: ""')
  strictEqual(protobuf(hex('09 000000000000f03f')), '1: long 4607182418800017408 or double 1')
  strictEqual(protobuf(nested(nested(Buffer.from('x'.repeat(40))))), `1 {\n  1: "${'x'.repeat(40)}"\n}`)
})

check('Protobuf is found after the framing of a schema registry', () => {
  strictEqual(protobuf(hex('00 00000107 00 0801')), 'schema 263, message 0\n1: 1')
  strictEqual(protobuf(hex('00 00000007 04 02 06 0801')), 'schema 7, message 1.3\n1: 1')
})

check('other bytes are not taken for Protobuf', () => {
  for (const data of ['08', '0a05 6869', '0f00', '0801 0001', '0d 0000', '08 ffffffffffffffffff7f', '0a ffffffffffffffff7f', '00 0000', '00 00000007 01', '00 00000007 feffffff0f']) {
    strictEqual(protobuf(hex(data)), null, data)
  }
})

check('a message that the broker has cut off shows its beginning, wherever the cut is', () => {
  const whole = hex('08 9601  1a 0d 12 06 68c3a96c6c6f 1d 0000c03f  20 01')
  strictEqual(protobuf(whole.subarray(0, 9), whole.length), '1: 150\n3 {\n  2: "h"…\n}')
  for (let cut = 3; cut < whole.length; cut++) match(protobuf(whole.subarray(0, cut), whole.length), /^1: 150/)
})

check('the depth and the lines of Protobuf are bounded', () => {
  let deep = hex('0801')
  for (let level = 0; level < 5000; level++) deep = nested(deep)
  strictEqual(protobuf(deep).split('\n').length, 2 * 16 + 1)
  const lines = protobuf(Buffer.alloc(1_000_000, 0x08)).split('\n')
  strictEqual(lines.length, 10_001)
  match(lines.at(-1), /more fields/)
})

check('no change of a byte makes the reader of Protobuf fail', () => {
  const whole = hex('00 00000007 02 02  08 9601  1a 0d 12 06 68c3a96c6c6f 1d 0000c03f  21 0102030405060708')
  for (let at = 0; at < whole.length; at++) {
    for (let byte = 0; byte < 256; byte++) ok(protobuf(whole.with(at, byte)) !== undefined)
  }
})

const changes = (before, after) => differences(before.join('\n'), after.join('\n')).map(row => row.skipped ?? row.sign + row.text).join('|')

check('differences have the fewest changes, with the lines near them', () => {
  strictEqual(changes([...'abcdefghijklmn'], [...'abcdeXghijklmnY']), '2| c| d| e|-f|+X| g| h| i|2| l| m| n|+Y')
  strictEqual(changes([...'xaby'], [...'abzab']), '-x| a| b|-y|+z|+a|+b')
  strictEqual(changes(['a'], ['a,', 'a']), ' a,|+a')
  strictEqual(changes([...'ab'], [...'ab']), '')
})

check('long texts that differ everywhere are compared with bounded work', () => {
  const lines = mark => Array.from({ length: 50_000 }, (_, index) => (index % 2 === 0 ? mark : 'same'))
  strictEqual(changes(lines('a'), lines('b')).split('|').length, 2 * 49_999 + 1)
})

process.exit(failures === 0 ? 0 : 1)
