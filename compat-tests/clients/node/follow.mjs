// follow.mjs PACKAGE BOOTSTRAP TOPIC: prints the offset of each record, without end. package.json has the packages.

const [packageName, bootstrap, topic] = process.argv.slice(2)
const client = await import(packageName)

async function withKafkajs ({ Kafka, logLevel }) {
  const consumer = new Kafka({ brokers: [bootstrap], logLevel: logLevel.NOTHING }).consumer({ groupId: topic })
  await consumer.connect()
  await consumer.subscribe({ topic, fromBeginning: true })
  await consumer.run({ eachMessage: async ({ message }) => console.log(message.offset) })
}

async function withPlatformatic ({ Consumer }) {
  const consumer = new Consumer({ clientId: 'follow', bootstrapBrokers: [bootstrap], groupId: topic })
  for await (const { offset } of await consumer.consume({ topics: [topic], mode: 'earliest' })) {
    console.log(String(offset))
  }
}

await (packageName === 'kafkajs' ? withKafkajs(client.default) : withPlatformatic(client))
