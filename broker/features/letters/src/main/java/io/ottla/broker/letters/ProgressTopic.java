package io.ottla.broker.letters;

import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.decide.TopicNames;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The compacted topic that stores the {@link Progress} of one dead-letter topic. A group's offsets would not do: they
 * can expire, and their metadata is too small for the letters that conditions leave out.
 */
record ProgressTopic(ClusterLink cluster, LetterTopic letters) {
    private static final String PREFIX = "ottla-replay.";
    private static final int CREATION_TIMEOUT_MS = 10_000;

    /** Several times the size of the largest progress. */
    private static final long READ_BYTES_MAX = 64 << 20;

    /** Each replay reads the whole topic. So it has small segments, and soon loses the markers of old transactions. */
    private static final Map<String, String> SETTINGS =
            Map.of("cleanup.policy", "compact", "segment.bytes", "1048576", "delete.retention.ms", "3600000");

    static boolean isOne(String name) {
        return name.startsWith(PREFIX);
    }

    /** Also the transactional id. Topics whose long names begin alike share it, and still have their own pages. */
    String name() {
        String whole = PREFIX + letters.name();
        return whole.substring(0, Math.min(whole.length(), TopicNames.LENGTH_MAX));
    }

    TopicPartition partition() {
        return new TopicPartition(name(), 0);
    }

    /** Returns the topic's id. */
    Uuid createIfMissing() throws IOException {
        return cluster.insist(() -> {
            var found = cluster.describe(name());
            if (found.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                var request = new Topics.NewTopic(name(), 1, -1, new TreeMap<>(SETTINGS)).request(CREATION_TIMEOUT_MS);
                Reply<?> created = Topics.create(cluster.brokers(), request);
                if (created.error() != ErrorCode.TOPIC_ALREADY_EXISTS) {
                    RefusedException.unless("create the topic " + name() + " for the progress", created);
                }
            }
            return RefusedException.unless("keep the progress in the topic " + name(), found)
                    .topicId();
        });
    }

    /** Reads what is committed now. A running replay may add to it. */
    Progress read() throws IOException {
        return withInherited(readOwn());
    }

    /**
     * An undeleted topic has a new id, and the progress of its letters is stored under the former one. After two undeletes
     * without a replay between them, it is stored under an id that nothing names.
     */
    private Progress withInherited(Progress progress) throws IOException {
        Optional<FormerTopic.Found> former = new FormerTopic(cluster, letters).find();
        if (former.isPresent()) {
            var earlierTopic = new ProgressTopic(cluster, former.get().letters());
            Progress earlier = earlierTopic.readOwn();
            if (former.get().wasCopy() && earlier.isOnlyOfOthers() && !progress.isStored()) {
                throw new UnknownProgressException(letters.name() + " has come back more than once, so it is unknown"
                        + " which of its letters were replayed. To let a replay send any of them, delete the topic "
                        + earlierTopic.name());
            }
            earlier.dropBefore(letters.startOffsets());
            progress.inherit(earlier, former.get().letters().endOffsets());
        }
        return progress;
    }

    private Progress readOwn() throws IOException {
        Progress progress = new Progress(letters.id());
        var found = cluster.insist(() -> cluster.describe(name()));
        if (found.error() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
            Uuid id = RefusedException.unless("read the progress in the topic " + name(), found)
                    .topicId();
            try (var reader = new CommittedReader(cluster, id, partition(), 0)) {
                load(reader, Long.MAX_VALUE, progress);
            }
        }
        return progress;
    }

    /** Reads up to a record that the caller has committed. So a broker that lags behind cannot hide any progress. */
    Progress readThrough(Uuid id, long ownOffset) throws IOException {
        Progress progress = new Progress(letters.id());
        try (var reader = new CommittedReader(cluster, id, partition(), 0)) {
            cluster.insist(() -> {
                if (load(reader, ownOffset + 1, progress) != ownOffset) {
                    throw new IOException("an open transaction hides the end of the topic " + name());
                }
                return progress;
            });
        }
        return withInherited(progress);
    }

    /** Returns the offset of the last record; -1 if there was none. */
    private long load(CommittedReader reader, long endOffset, Progress progress) throws IOException {
        long lastOffset = -1;
        long bytes = 0;
        for (var next = reader.next(endOffset); next.isPresent(); next = reader.next(endOffset)) {
            progress.load(next.get());
            lastOffset = next.get().offset();
            bytes += Outgoing.bytesOf(next.get());
            if (bytes > READ_BYTES_MAX) {
                throw new LastingException(
                        "the topic " + name() + " is too large for a progress; check that it is compacted");
            }
        }
        return lastOffset;
    }
}
