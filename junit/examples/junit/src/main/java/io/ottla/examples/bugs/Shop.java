package io.ottla.examples.bugs;

import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Orders payments. A shop whose producer has {@code enable.idempotence=false} may order one twice. */
record Shop(Producer<String, String> producer) {
    void pay(String order) {
        var unused = producer.send(new ProducerRecord<>("payments", order, "25 EUR"));
        producer.flush();
    }
}
