// Starts a broker with a console, and gives the console something to show.

import { execFile, spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import kafkajs from 'kafkajs'

const { Kafka, logLevel } = kafkajs
const OTTLA = process.env.OTTLA ?? fileURLToPath(new URL('../../bin/ottla', import.meta.url))
const READY = / ready at (\S+), console at (\S+), .*data in /
const REGISTRY = /The schema registry is at (\S+)/
const INTERVAL_MS = 100
// A group that is behind by this time is named on the start page.
const OLD_MS = 120_000

export const QUIET_TOPICS = 1000

// Messages that a page could show wrongly, or even run as code.
export const UGLY = {
  markup: '<img src=x onerror="window.harmed = true"><script>window.harmed = true</script>',
  template: '${window.harmed = true}{{constructor.constructor("window.harmed = true")()}}',
  control: 'a\u0000b\u001b[31mred\u0007',
  reordered: 'invoice\u202Efdp.exe',
  binary: Buffer.from([0xff, 0xfe, 0x00, 0x80]),
  json: '{"id":12345678901234567890,"text":"a, {b}: \\"c\\"","none":[]}',
  long: 'x'.repeat(1_000_000),
  empty: '',
  none: null
}

// Later than any date that JavaScript knows.
const NO_DATE_MS = '9000000000000000'

// Starts a broker on data of its own. It can be stopped, and started again at the same addresses.
// Only the first start switches all changes on, and has the further options.
export async function startBroker (options = []) {
  const data = await mkdtemp(join(tmpdir(), 'ottla-console-'))
  const broker = { bootstrap: 'localhost:0', console: 'http://localhost:0', output: '' }
  let ended
  process.once('exit', code => {
    if (code !== 0) {
      writeFileSync(`${data}.log`, broker.output)
      console.error(`the log of the broker at ${broker.bootstrap} is kept in ${data}.log`)
    }
  })

  broker.start = async (more = []) => {
    const settings = ['--data', data, '--listen', broker.bootstrap, '--set', `ottla.console.listener=${new URL(broker.console).host}`]
    const child = spawn(OTTLA, ['start', ...settings, ...more])
    ended = new Promise(resolve => child.once('exit', resolve))
    broker.pid = child.pid
    for (const stream of [child.stdout, child.stderr]) stream.on('data', chunk => { broker.output += chunk })
    const { 1: bootstrap, 2: console, input } = await readyLine(child)
    Object.assign(broker, { bootstrap, console, registry: REGISTRY.exec(input)?.[1] })
  }
  broker.pause = async () => {
    process.kill(broker.pid, 'SIGTERM')
    await ended
  }
  broker.stop = async () => {
    await broker.pause()
    await rm(data, { recursive: true, force: true })
  }
  await broker.start(['--set', 'ottla.console.writes=admin', ...options])
  return broker
}

// Starts three nodes, each with a console. The ports lie below those that the system gives to connections.
export async function startCluster () {
  const data = await mkdtemp(join(tmpdir(), 'ottla-console-'))
  const port = randomInt(10_000, 30_000)
  const child = spawn(OTTLA, ['cluster', '--json', '--data', data, '--port', port, '--console', port + 6, '--console-writes'], { stdio: ['ignore', 'pipe', 'pipe'] })
  let output = ''
  child.stderr.on('data', chunk => { output += chunk })
  const ended = once(child, 'exit')
  const [line] = await Promise.race([once(createInterface(child.stdout), 'line'), ended.then(([code]) => Promise.reject(new Error(`the cluster ended with ${code}: ${output}`)))])
  return {
    nodes: JSON.parse(line).nodes,
    consoleOf: id => `http://localhost:${port + 5 + id}`,
    async stop () {
      child.kill()
      await ended
      await rm(data, { recursive: true, force: true })
    }
  }
}

function readyLine (child) {
  return new Promise((resolve, reject) => {
    let output = ''
    const read = chunk => {
      output += chunk
      const found = READY.exec(output)
      if (found) {
        resolve(found)
      }
    }
    child.stdout.on('data', read)
    child.stderr.on('data', read)
    child.once('exit', code => reject(new Error(`the broker ended with ${code}: ${output}`)))
  })
}

// Creates topics and sends ugly messages. Then sends orders until it is stopped, most of them to partition 2. The group
// "billing" falls behind, and the group "shipping" keeps up.
export async function startLoad (bootstrap, quietTopics = QUIET_TOPICS) {
  const kafka = new Kafka({ clientId: 'load', brokers: [bootstrap], logLevel: logLevel.NOTHING })
  const admin = kafka.admin()
  const producer = kafka.producer()
  const consumer = kafka.consumer({ groupId: 'shipping' })
  await admin.connect()
  await producer.connect()
  await admin.createTopics({
    waitForLeaders: true,
    topics: [
      { topic: 'orders', numPartitions: 6, configEntries: [{ name: 'retention.ms', value: '3600000' }] },
      { topic: 'ugly', numPartitions: 1, configEntries: [{ name: 'message.timestamp.after.max.ms', value: '9223372036854775807' }] },
      ...Array.from({ length: quietTopics }, (_, i) => ({ topic: `quiet-${i}`, numPartitions: 1 }))
    ]
  })
  for (const [key, value] of Object.entries(UGLY)) {
    await producer.send({ topic: 'ugly', messages: [{ key, value, headers: { kind: '<b>header</b>' } }] })
  }
  await producer.send({ topic: 'ugly', messages: [{ value: 'from the far future', timestamp: NO_DATE_MS }] })
  await producer.send({ topic: 'orders', messages: ['first', 'second'].map(value => ({ partition: 2, value, timestamp: String(Date.now() - OLD_MS) })) })
  await admin.setOffsets({ groupId: 'billing', topic: 'orders', partitions: [{ partition: 2, offset: '1' }] })
  await consumer.connect()
  await consumer.subscribe({ topics: ['orders'] })
  await consumer.run({ eachBatch: async () => {}, autoCommitInterval: 500 })

  let isOn = true
  const sending = (async () => {
    for (let sent = 1; isOn; sent++) {
      await producer.send({ topic: 'orders', messages: Array.from({ length: 20 }, (_, i) => order(sent, i)) })
      await new Promise(resolve => setTimeout(resolve, INTERVAL_MS))
    }
  })()
  return {
    kafka,
    admin,
    producer,
    async stop () {
      isOn = false
      await sending
      await Promise.all([consumer, producer, admin].map(client => client.disconnect()))
    }
  }
}

// Lets the share group "packing" reject the only record of the topic "parcels". Its dead letter has no copy.
export async function rejectParcel (bootstrap, { admin, producer }) {
  const tool = (name, ...options) => promisify(execFile)(OTTLA, [name, '--bootstrap-server', bootstrap, '--group', 'packing', ...options], { timeout: 120_000 })
  const configEntries = [{ name: 'errors.deadletterqueue.group.enable', value: 'true' }]
  await admin.createTopics({ waitForLeaders: true, topics: [{ topic: 'parcels' }, { topic: 'dlq.parcels', configEntries }] })
  await producer.send({ topic: 'parcels', messages: [{ key: 'parcel-1', value: 'too heavy', headers: { trace: 'a1' } }] })
  await tool('kafka-configs', '--alter', '--add-config', 'share.auto.offset.reset=earliest,errors.deadletterqueue.topic.name=dlq.parcels')
  await tool('kafka-console-share-consumer', '--topic', 'parcels', '--reject', '--max-messages', '1')
}

function order (sent, i) {
  const value = JSON.stringify({ order: sent * 100 + i, customer: `c-${sent * 7 % 97}`, items: [{ sku: `A-${i}`, count: i % 4 + 1 }], total: (sent * 13 + i) % 500 / 4 })
  return { partition: i < 15 ? 2 : i % 6, key: i < 10 ? '<b>big customer</b>' : `order-${sent * 100 + i}`, value }
}
