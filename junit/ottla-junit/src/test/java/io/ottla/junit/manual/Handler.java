package io.ottla.junit.manual;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/** An application's work on one record. */
interface Handler {
    void handle(ConsumerRecord<String, String> record);
}
