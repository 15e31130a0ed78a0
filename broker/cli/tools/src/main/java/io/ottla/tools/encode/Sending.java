package io.ottla.tools.encode;

import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Failures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.header.Header;

/** Sends the input up to its first failure. */
public final class Sending {
    /** A record that the producer has failed. */
    private record Failure(long lineNumber, Exception cause) {
        /** A broker refuses a whole batch for one invalid record. The others get a plain exception. */
        boolean isBystander() {
            return cause.getClass() == KafkaException.class;
        }

        Failure orEarlier(Failure other) {
            if (other == null || isBystander() != other.isBystander()) {
                return other == null || other.isBystander() ? this : other;
            }
            return lineNumber < other.lineNumber ? this : other;
        }
    }

    private final Producer<byte[], byte[]> producer;
    private final boolean isSync;
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong lastWrittenLine = new AtomicLong();
    private final AtomicLong firstFailedLine = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong unconfirmed = new AtomicLong();
    private final AtomicReference<Failure> failure = new AtomicReference<>();
    private volatile boolean hasReplacedTimestamps;
    private boolean isReordered;

    /** No topic's limit is below the first value. */
    private int largestBytes = 256;

    public Sending(Producer<byte[], byte[]> producer, boolean isSync) {
        this.producer = producer;
        this.isSync = isSync;
    }

    /** @throws FailedException after all records in flight are answered, unless all of the input is written */
    public void sendAll(Drafts input, Function<Draft, ProducerRecord<byte[], byte[]>> encoder) {
        sendEach(input, draft -> List.of(encoder.apply(draft)));
    }

    /** Like {@link #sendAll}, where a draft may become several records. */
    public void sendEach(Drafts input, Function<Draft, List<ProducerRecord<byte[], byte[]>>> encoder) {
        String refusal = null;
        try {
            input.forEach(draft -> encoder.apply(draft).forEach(record -> send(record, input.lineNumber())));
        } catch (FailedException failed) {
            refusal = failed.getMessage();
        }
        isReordered = input.isReordered();
        producer.flush();
        // A record that the producer has failed comes before a line that was never sent.
        Failure first = failure.get();
        if (first != null) {
            refusal = "line " + first.lineNumber() + ": " + Failures.describe(first.cause());
        }
        if (refusal != null) {
            throw new FailedException(refusal + " (records written: " + written + ")");
        }
    }

    public long written() {
        return written.get();
    }

    /** True if the broker has stored another timestamp than a record had. */
    public boolean hasReplacedTimestamps() {
        return hasReplacedTimestamps;
    }

    /** After a failure, tells how the written records differ from those before the named line. Empty if they do not. */
    public Optional<String> caveat() {
        if (unconfirmed.get() > 0) {
            return Optional.of("Up to " + unconfirmed + " more may be written, which no broker has confirmed");
        }
        if (isReordered) {
            return Optional.of("The records were sent in the order of time, and not in that of their lines");
        }
        Failure first = failure.get();
        if (first == null) {
            return Optional.empty();
        }
        long gapLine = firstFailedLine.get();
        if (lastWrittenLine.get() > gapLine) {
            return Optional.of(
                    "All records before line " + gapLine + " are written, and some up to line " + lastWrittenLine);
        }
        return gapLine < first.lineNumber()
                ? Optional.of("The records from line " + gapLine + " on are not written")
                : Optional.empty();
    }

    private void send(ProducerRecord<byte[], byte[]> record, long lineNumber) {
        boolean isAlone = isLargestSoFar(record);
        if (isAlone) {
            producer.flush();
            stopAfterFailure();
        }
        Long timestampMs = record.timestamp();
        try {
            var unused = producer.send(record, (metadata, refusal) -> {
                if (refusal == null && timestampMs != null && isOtherTime(metadata, timestampMs)) {
                    hasReplacedTimestamps = true;
                }
                complete(lineNumber, refusal);
            });
        } catch (KafkaException | IllegalStateException closed) {
            complete(lineNumber, closed);
        }
        if (isSync || isAlone) {
            producer.flush();
        }
        stopAfterFailure();
    }

    private static boolean isOtherTime(RecordMetadata stored, long timestampMs) {
        return stored.hasTimestamp() && stored.timestamp() != timestampMs;
    }

    /**
     * Such a record may exceed the topic's limit, and so gets a batch of its own. Kafka's producer cannot split a batch
     * of one large and one tiny record, and would send that batch again until its timeout.
     */
    private boolean isLargestSoFar(ProducerRecord<byte[], byte[]> record) {
        int before = largestBytes;
        int bytes = lengthOf(record.key()) + lengthOf(record.value());
        for (Header header : record.headers()) {
            bytes += header.key().length() + lengthOf(header.value());
        }
        largestBytes = Math.max(before, bytes);
        return bytes > before;
    }

    private static int lengthOf(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private void stopAfterFailure() {
        if (failure.get() != null) {
            throw new FailedException("not sent");
        }
    }

    /** Runs on the producer's thread too. */
    private void complete(long lineNumber, Exception refusal) {
        if (refusal == null) {
            written.incrementAndGet();
            lastWrittenLine.accumulateAndGet(lineNumber, Math::max);
            return;
        }
        // For example, the leader may have appended a record before the connection or its replication failed.
        unconfirmed.addAndGet(refusal instanceof RetriableException ? 1 : 0);
        firstFailedLine.accumulateAndGet(lineNumber, Math::min);
        failure.updateAndGet(new Failure(lineNumber, refusal)::orEarlier);
    }
}
