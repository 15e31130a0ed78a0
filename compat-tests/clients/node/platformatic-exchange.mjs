// Writes and reads large batches with @platformatic/kafka. ProgramPeer.java describes the command line.

import { text } from 'node:stream/consumers'
import { client, version } from './platformatic-version.mjs'

const [command, bootstrap, topic, codecOrCount] = process.argv.slice(2)
const settings = { clientId: 'exchange', bootstrapBrokers: [bootstrap] }

async function writeBatch (compression) {
  const lines = (await text(process.stdin)).trimEnd().split('\n')
  const messages = lines.map(line => line.split('\t')).map(([key, value]) => ({ topic, key, value }))
  const producer = new client.Producer({ ...settings, serializers: client.stringSerializers })
  await producer.send({ messages, compression })
  await producer.close()
}

async function read (count) {
  const groupId = `${topic}-platformatic`
  const consumer = new client.Consumer({ ...settings, groupId, deserializers: client.stringDeserializers })
  const lines = []
  for await (const { offset, key, value } of await consumer.consume({ topics: [topic], mode: 'earliest' })) {
    if (lines.push(`${offset}\t${key}\t${value}\n`) === count) {
      break
    }
  }
  // Closing the consumer would wait five seconds for its last fetch.
  process.stdout.write(lines.join(''), () => process.exit(0))
}

const commands = {
  version: () => console.log(version),
  write: () => writeBatch(codecOrCount),
  read: () => read(Number(codecOrCount))
}
await commands[command]()
