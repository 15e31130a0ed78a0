package io.ottla.broker.status.lag;

import io.ottla.broker.data.share.QueueFigures;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What leaders have counted for a share group. A console asks each leader with a tagged field of DescribeCluster. In the
 * request, the field holds the group's id in UTF-8. In the response, it holds these numbers, each as an int64.
 */
public record QueueSums(
        long inFlight,
        long awaitingRetry,
        long awaitingLetter,
        long accepted,
        long retries,
        long rejected,
        long deadLetters) {
    public static final QueueSums NONE = new QueueSums(0, 0, 0, 0, 0, 0, 0);

    private static final int TAG = PrivateTags.DELIVERIES;
    private static final int BYTES = 7 * Long.BYTES;

    /** Sums up the partitions of a group in the topics that a user may see. */
    public static QueueSums of(List<QueueFigures> all, String groupId, Predicate<Uuid> seesTopic) {
        return all.stream()
                .filter(one -> one.groupId().equals(groupId)
                        && seesTopic.test(one.partition().topicId()))
                .map(QueueSums::of)
                .reduce(NONE, QueueSums::plus);
    }

    private static QueueSums of(QueueFigures figures) {
        QueueFigures.Open open = figures.open().orElse(new QueueFigures.Open(0, 0, 0, 0));
        QueueFigures.Counts counts = figures.counts();
        return new QueueSums(
                open.inFlight(),
                open.awaitingRetry(),
                open.awaitingLetter(),
                counts.accepted(),
                counts.retried(),
                counts.rejected(),
                counts.deadLetters());
    }

    public QueueSums plus(QueueSums other) {
        return new QueueSums(
                inFlight + other.inFlight,
                awaitingRetry + other.awaitingRetry,
                awaitingLetter + other.awaitingLetter,
                accepted + other.accepted,
                retries + other.retries,
                rejected + other.rejected,
                deadLetters + other.deadLetters);
    }

    /** Returns empty if the broker does not tell its counts, as before release 2.0.0. */
    public static Optional<QueueSums> ask(BrokerCalls broker, String groupId) throws IOException {
        var question = new RawTaggedField(TAG, groupId.getBytes(StandardCharsets.UTF_8));
        return fieldIn(Nodes.ownFields(broker, List.of(question)))
                .filter(bytes -> bytes.length >= BYTES)
                .map(ByteBuffer::wrap)
                .map(in -> new QueueSums(
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong(),
                        in.getLong()));
    }

    /** The group that a request asks about. */
    public static Optional<String> groupIn(List<RawTaggedField> ofRequest) {
        return fieldIn(ofRequest).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    private static Optional<byte[]> fieldIn(List<RawTaggedField> fields) {
        return fields.stream()
                .filter(field -> field.tag() == TAG)
                .map(RawTaggedField::data)
                .findFirst();
    }

    public List<RawTaggedField> toFields() {
        ByteBuffer out = ByteBuffer.allocate(BYTES);
        out.asLongBuffer()
                .put(new long[] {inFlight, awaitingRetry, awaitingLetter, accepted, retries, rejected, deadLetters});
        return List.of(new RawTaggedField(TAG, out.array()));
    }
}
