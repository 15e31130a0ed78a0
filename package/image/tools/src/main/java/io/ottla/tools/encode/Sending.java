package io.ottla.tools.encode;

import io.ottla.tools.command.FailedException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Sends the input up to its first failure. Kafka's own tool would log a failed record, and end with exit code 0. */
final class Sending {
    private final Producer<byte[], byte[]> producer;
    private final boolean isSync;
    private final AtomicLong written = new AtomicLong();
    private final AtomicReference<String> firstFailure = new AtomicReference<>();

    Sending(Producer<byte[], byte[]> producer, boolean isSync) {
        this.producer = producer;
        this.isSync = isSync;
    }

    /** @throws FailedException after all records in flight are answered, unless all of the input is written */
    void sendAll(Input input, RecordEncoder encoder) {
        String refusal = null;
        try {
            input.forEach(draft -> send(encoder.encode(draft), input.lineNumber()));
        } catch (FailedException failed) {
            refusal = failed.getMessage();
        }
        producer.flush();
        // A record that the producer has failed comes before a line that was never sent.
        firstFailure.compareAndSet(null, refusal);
        if (firstFailure.get() != null) {
            throw new FailedException(firstFailure.get() + " (records written: " + written + ")");
        }
    }

    private void send(ProducerRecord<byte[], byte[]> record, long lineNumber) {
        var unused = producer.send(record, (metadata, failure) -> {
            if (failure == null) {
                written.incrementAndGet();
            } else {
                firstFailure.compareAndSet(null, "line " + lineNumber + ": " + failure.getMessage());
            }
        });
        if (isSync) {
            producer.flush();
        }
        if (firstFailure.get() != null) {
            throw new FailedException(firstFailure.get());
        }
    }
}
