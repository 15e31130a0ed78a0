package io.ottla.broker.letters;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.Words;
import io.ottla.broker.text.placement.Partitioner;
import io.ottla.controller.access.Operation;
import io.ottla.controller.image.LetterTopics;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordHeader;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Decides on the record and the partition for a letter, or on the reason why it stays. */
final class Router implements AutoCloseable {
    /** Counts the replays of a record, as text. Writers of letters keep it, like each other header of the record. */
    static final String REPLAYS_HEADER = "ottla.replays";

    /** Each topic costs a request, and a line of the plan. */
    private static final int SOURCES_MAX = 100;

    private static final Pattern COUNT = Pattern.compile("[0-9]{1,9}");

    private final ClusterLink cluster;
    private final LetterTopic letters;
    private final Replay.Routing routing;
    private final Originals originals;
    private final Set<String> sources = new HashSet<>();

    /** Tells why a letter stays. The message is the same for all letters with that cause. */
    static final class ObstacleException extends Exception {
        private static final long serialVersionUID = 1L;

        ObstacleException(String reason) {
            super(reason, null, false, false);
        }
    }

    Router(ClusterLink cluster, LetterTopic letters, Replay.Routing routing) {
        this.cluster = cluster;
        this.letters = letters;
        this.routing = routing;
        this.originals = new Originals(cluster);
    }

    Outgoing route(Position position, DeadLetter letter) throws IOException, ObstacleException {
        requireFewHeaders(letter.record());
        // The topics that the broker names by itself get each record's headers.
        boolean readsSource = !letter.hasCopy() || (letter.mayLackHeaders() && !LetterTopics.includes(letters.name()));
        if (readsSource || routing.target().isEmpty()) {
            requireConfirmed(letter.source());
        }
        if (!sources.contains(letter.source()) && sources.size() == SOURCES_MAX) {
            throw new ObstacleException(
                    "the letters name over " + SOURCES_MAX + " topics; choose them by their source");
        }
        sources.add(letter.source());
        MetadataResponseTopic target = writable(routing.target().orElse(letter.source()));
        BatchRecord record = counted(readsSource ? originalOrCopy(letter) : letter.copy());
        var partition = new TopicPartition(target.name(), partitionOf(position, letter, record, target));
        return new Outgoing(position, letter.source(), target.topicId(), partition, record);
    }

    private static void requireFewHeaders(BatchRecord record) throws ObstacleException {
        if (record.headers().size() > DeadLetter.HEADERS_MAX) {
            throw new ObstacleException("the record has over " + Words.some(DeadLetter.HEADERS_MAX, "header"));
        }
    }

    private void requireConfirmed(String source) throws ObstacleException {
        if (source.isEmpty()) {
            throw new ObstacleException(
                    "the headers lack the source's topic, partition or offset. If this is a dead-letter topic, choose a target");
        }
        if (!routing.isConfirmed().test(source) && !routing.target().equals(Optional.of(source))) {
            throw new ObstacleException("the headers name the source " + source + ", which you have not confirmed");
        }
    }

    MetadataResponseTopic writable(String name) throws IOException, ObstacleException {
        if (name.equals(letters.name())) {
            throw new ObstacleException("the target is the dead-letter topic itself");
        }
        if (name.startsWith("__") || name.equals("_schemas") || ProgressTopic.isOne(name)) {
            throw new ObstacleException("the target " + name + " is internal");
        }
        var found = cluster.insist(() -> cluster.describe(name));
        if (found.isForbidden()
                || (found.isOk() && (found.value().topicAuthorizedOperations() & Operation.WRITE.bit()) == 0)) {
            throw new ObstacleException("you may not write to " + name);
        }
        if (!found.isOk()) {
            throw new ObstacleException("there is no topic " + name);
        }
        return found.value();
    }

    private BatchRecord originalOrCopy(DeadLetter letter) throws IOException, ObstacleException {
        Optional<BatchRecord> original =
                originals.at(letter.origin().orElseThrow()).filter(letter::isAbout);
        if (original.isEmpty() && !letter.hasCopy()) {
            throw new ObstacleException("the letter has no copy of its record, which is gone from " + letter.source()
                    + ", or closed to you");
        }
        return original.orElseGet(letter::copy);
    }

    /** Returns the record with one more replay. It has its own memory, since a slice would keep a whole fetch. */
    private BatchRecord counted(BatchRecord record) throws ObstacleException {
        requireFewHeaders(record);
        List<RecordHeader> headers = new ArrayList<>();
        int replays = 0;
        for (RecordHeader header : record.headers()) {
            if (header.key().equals(REPLAYS_HEADER)) {
                replays = Math.max(replays, countIn(header.value()));
            } else {
                headers.add(new RecordHeader(header.key(), copyOf(header.value())));
            }
        }
        if (replays >= routing.replaysMax()) {
            throw new ObstacleException(
                    "the record has failed again after " + Words.some(routing.replaysMax(), "replay"));
        }
        headers.add(new RecordHeader(REPLAYS_HEADER, UTF_8.encode(Integer.toString(replays + 1))));
        return new BatchRecord(0, 0, copyOf(record.key()), copyOf(record.value()), headers);
    }

    private static int countIn(ByteBuffer value) throws ObstacleException {
        String text = value == null ? "" : UTF_8.decode(value.duplicate()).toString();
        if (!COUNT.matcher(text).matches()) {
            throw new ObstacleException("the header " + REPLAYS_HEADER + " is no number");
        }
        return Integer.parseInt(text);
    }

    private static ByteBuffer copyOf(ByteBuffer bytes) {
        return bytes == null
                ? null
                : ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    }

    /** A record returns to its partition. Elsewhere, its key decides as in Java's producer. */
    private static int partitionOf(
            Position position, DeadLetter letter, BatchRecord record, MetadataResponseTopic target) {
        int count = target.partitions().size();
        return letter.origin()
                .map(DeadLetter.Origin::source)
                .filter(source -> source.topic().equals(target.name()) && source.partition() < count)
                .map(TopicPartition::partition)
                .orElseGet(() -> record.key() == null
                        ? Math.floorMod(position.offset(), count)
                        : Partitioner.MURMUR2.partitionOf(record.key().array(), count));
    }

    @Override
    public void close() {
        originals.close();
    }
}
