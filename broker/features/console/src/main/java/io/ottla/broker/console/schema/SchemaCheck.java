package io.ottla.broker.console.schema;

import io.ottla.broker.console.request.Refusal;
import io.ottla.wire.batch.BatchRecord;
import java.util.function.LongSupplier;

/** Keeps the console from sending what the consumers of a topic with a schema cannot read. Made for one request. */
public record SchemaCheck(SchemaSight sight, LongSupplier clockMs) {
    /** @throws Refusal if the topic has a subject for the key or the value, and that part cannot be decoded */
    public void check(String topic, BatchRecord message) throws Refusal {
        for (String subject : new SubjectPages(sight).ofTopic(topic)) {
            boolean isKey = subject.endsWith("-key");
            var part = new RecordDecoder.Part(topic, isKey, isKey ? message.key() : message.value(), message.headers());
            if (part.bytes() != null && !new RecordDecoder(sight, clockMs).contains(part, "")) {
                throw new Refusal(
                        Refusal.CONFLICT,
                        "Nothing was sent: " + topic + " has the subject " + subject + ", but this "
                                + (isKey ? "key" : "value")
                                + " cannot be decoded, so consumers may fail at it."
                                + " Encode it by its schema, or send it as plain bytes (in a script, add the parameter encode or plain).");
            }
        }
    }
}
