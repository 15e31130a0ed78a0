// Starts an image by the Kafka module of Testcontainers, and leaves the container running. Prints its log, and then
// "running CONTAINER HOST:PORT". With a key store, that address needs TLS and the login of the user "ann".
//
//   node start.mjs IMAGE [KEY_STORE PASSWORD]
import { readFileSync } from 'node:fs'
import { KafkaContainer } from '@testcontainers/kafka'

const [image, keyStore, password] = process.argv.slice(2)
const port = keyStore ? 9096 : 9093

const kafka = new KafkaContainer(image).withLogConsumer(log => log.pipe(process.stdout))
if (!image.includes('-for-apache-kafka:')) {
  // Podman 4 needs this for any image that declares the port.
  kafka.withExposedPorts(9092)
}
if (keyStore) {
  kafka.withSaslSslListener({
    port,
    sasl: { mechanism: 'SCRAM-SHA-512', user: { name: 'ann', password } },
    keystore: { content: readFileSync(keyStore), passphrase: password }
  })
}
const container = await kafka.start()
console.log(`\nrunning ${container.getId()} ${container.getHost()}:${container.getMappedPort(port)}`)
process.exit()
