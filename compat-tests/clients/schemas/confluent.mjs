// Tries Confluent's serializers for Node.js with the schema registry. SchemaClientsTest describes the arguments.

import { rejects } from 'node:assert'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import { bootstrap, expect, name, run, soon } from '../node/cases.mjs'

// Confluent's package is CommonJS, and needs the same copy of Protobuf's library.
const require = createRequire(import.meta.url)
const { createFileRegistry, createMutableRegistry, fromBinary, fromJson } = require('@bufbuild/protobuf')
const { FileDescriptorSetSchema } = require('@bufbuild/protobuf/wkt')
const confluent = require('@confluentinc/schemaregistry')
const { Kafka, logLevel } = require('kafkajs')

const [url, ...writers] = process.argv.slice(4)
const here = path => fileURLToPath(new URL(path, import.meta.url))

const FORMATS = {
  AVRO: { ending: 'avsc', customer: 'shop.Customer', Deserializer: confluent.AvroDeserializer, Serializer: confluent.AvroSerializer },
  PROTOBUF: { ending: 'proto', customer: 'customer.proto', Deserializer: confluent.ProtobufDeserializer },
  JSON: { ending: 'json', customer: 'customer.json', Deserializer: confluent.JsonDeserializer, Serializer: confluent.JsonSerializer }
}
const ORDER = { item: 'pears', count: 3, customer: { name: 'Ada' } }
const NOTED = { ...ORDER, note: 'ripe' }
const VALUE = confluent.SerdeType.VALUE

const kafka = new Kafka({ brokers: [bootstrap], logLevel: logLevel.NOTHING })
const producer = kafka.producer()
await producer.connect()

// A new client, so that each answer comes from the registry instead of a cache.
const registry = () => new confluent.SchemaRegistryClient({ baseURLs: [url] })
const latest = topic => registry().getLatestSchemaMetadata(`${topic}-value`)

// Registers the schema of a customer, and returns a sample that refers to it.
async function asText (schemaType, sample) {
  const { ending, customer } = FORMATS[schemaType]
  const text = file => readFileSync(here(`samples/${file}.${ending}`), 'utf8')
  await registry().register(customer, { schemaType, schema: text('customer') })
  return { schemaType, schema: text(sample), references: [{ name: customer, subject: customer, version: 1 }] }
}

function compiled (sample) {
  const file = here(`target/${sample}.descriptors`)
  execFileSync(here('target/python/bin/protoc'), ['--include_imports', `-o${file}`, `${sample}.proto`], { cwd: here('samples') })
  return createFileRegistry(fromBinary(FileDescriptorSetSchema, readFileSync(file)))
}

// The serializer for Protobuf registers the message's descriptor. The other two could only guess a schema from the value.
async function serialize (kind, topic, sample, order, settings, headers) {
  if (kind === 'PROTOBUF') {
    const type = compiled(sample).getMessage('shop.Order')
    const all = { ...settings, autoRegisterSchemas: true, registry: createMutableRegistry(type) }
    return new confluent.ProtobufSerializer(registry(), VALUE, all).serialize(topic, fromJson(type, order), headers)
  }
  await registry().register(`${topic}-value`, await asText(kind, sample))
  const all = { ...settings, useLatestVersion: true, validate: true }
  return new FORMATS[kind].Serializer(registry(), VALUE, all).serialize(topic, order, headers)
}

async function write (kind, topic, sample, order, settings = {}) {
  const headers = {}
  const value = await serialize(kind, topic, sample, order, settings, headers)
  await producer.send({ topic, messages: [{ value, headers }] })
}

async function records (topic, count) {
  const consumer = kafka.consumer({ groupId: name(crypto.randomUUID()), maxWaitTimeInMs: 50 })
  const found = []
  try {
    await consumer.subscribe({ topic, fromBeginning: true })
    await consumer.run({ eachMessage: async ({ message }) => { found.push(message) } })
    await soon(`${count} records in ${topic}`, () => found.length >= count)
    return found
  } finally {
    await consumer.disconnect()
  }
}

// Leaves out the classes of the libraries, and the type's name in a message of Protobuf.
const plain = value => JSON.parse(JSON.stringify(value, (key, part) => key === '$typeName' ? undefined : part))

async function read (kind, topic, count = 1) {
  const deserializer = new FORMATS[kind].Deserializer(registry(), VALUE, { validate: true })
  const orders = []
  for (const { value, headers } of await records(topic, count)) {
    orders.push(plain(await deserializer.deserialize(topic, value, headers)))
  }
  return orders
}

async function idInPrefix (kind) {
  const topic = name(kind)
  await write(kind, topic, 'first', ORDER)
  const [{ value }] = await records(topic, 1)
  const { id, references } = await latest(topic)
  expect([0, id], [value[0], value.readInt32BE(1)])
  expect([FORMATS[kind].customer], references.map(reference => reference.name))
  expect([ORDER], await read(kind, topic))
}

async function guidInHeader (kind) {
  const topic = name(`${kind}-header`)
  await write(kind, topic, 'first', ORDER, { schemaIdSerializer: confluent.HeaderSchemaIdSerializer })
  const [{ headers }] = await records(topic, 1)
  expect('01' + (await latest(topic)).guid.replaceAll('-', ''), headers.__value_schema_id.toString('hex', 0, 17))
  expect([ORDER], await read(kind, topic))
}

async function evolve (kind) {
  const topic = name(`${kind}-evolve`)
  await write(kind, topic, 'first', ORDER)
  await write(kind, topic, 'second', NOTED)
  expect(2, (await latest(topic)).version)
  expect([ORDER, NOTED], await read(kind, topic, 2))
}

async function refusal (kind) {
  const topic = name(`${kind}-refusal`)
  await write(kind, topic, 'first', ORDER)
  await rejects(write(kind, topic, 'broken', { ...ORDER, count: 'three' }), { status: 409, message: /count/ })
  expect(1, (await latest(topic)).version)
}

async function sameAsText () {
  const topic = name('PROTOBUF-same')
  await write('PROTOBUF', topic, 'first', ORDER)
  const text = await registry().registerFullResponse(name('PROTOBUF-text'), await asText('PROTOBUF', 'first'))
  const { id, guid } = await latest(topic)
  expect([text.id, text.guid], [id, guid])
}

async function readOthers (kind) {
  // Java's client has only Avro, and is older than GUIDs.
  const topics = writers.filter(writer => writer !== 'JAVA').flatMap(writer => [`${writer}-${kind}`, `${writer}-${kind}-header`])
  for (const topic of kind === 'AVRO' ? [...topics, 'JAVA-AVRO'] : topics) {
    expect([ORDER], await read(kind, topic))
  }
}

const inEachFormat = cases =>
  Object.keys(FORMATS).flatMap(kind => cases.map(([feature, check]) => [`${kind}: ${feature}`, () => check(kind)]))

const own = [
  ...inEachFormat([
    ['references, and the id in the prefix', idInPrefix],
    ['the GUID in a header', guidInHeader],
    ['a compatible version', evolve],
    ['a refused version', refusal]
  ]),
  ['PROTOBUF: one id and GUID for descriptor and text', sameAsText]
]
await run('@confluentinc/schemaregistry', writers.length > 0 ? inEachFormat([['records of the other clients', readOthers]]) : own)
