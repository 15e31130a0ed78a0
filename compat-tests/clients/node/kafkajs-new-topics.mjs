// kafkajs-new-topics.mjs BOOTSTRAP COUNT: subscribes to so many missing topics, each by a client of its own, and prints
// each failure. kafkajs does not repeat a Metadata request that has found no topic.

import kafkajs from 'kafkajs'

const [bootstrap, count] = process.argv.slice(2)

for (let number = 0; number < Number(count); number++) {
  const kafka = new kafkajs.Kafka({ brokers: bootstrap.split(','), logLevel: kafkajs.logLevel.NOTHING })
  const consumer = kafka.consumer({ groupId: 'new-topics' })
  const topic = `new-${number}`
  await consumer.connect()
  await consumer.subscribe({ topic }).catch(error => console.log(`${topic}: ${error.message}`))
  await consumer.disconnect()
}
