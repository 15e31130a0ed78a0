package io.ottla.storage.remote;

import io.ottla.wire.io.Uuid;
import java.util.Locale;

/** @param prefix the beginning of all keys. It need not end with a slash */
public record RemoteKeys(String prefix) {
    static final String LOG = ".log";
    static final String INDEXES = ".indexes";
    static final String MANIFEST = ".rsm-manifest";
    static final String SUMMARY = ".summary";
    static final String DROPPED = ".dropped";
    static final String ERASED = ".erased";

    /** A pattern for the text of an id. */
    static final String ID = "[\\w-]{22}";

    public String log(RemoteSegment segment) {
        return stem(segment) + LOG;
    }

    public String indexes(RemoteSegment segment) {
        return stem(segment) + INDEXES;
    }

    public String manifest(RemoteSegment segment) {
        return stem(segment) + MANIFEST;
    }

    /** The key of an object that only Ottla knows. */
    public String own(String name) {
        return prefix + "ottla/" + name;
    }

    /** The beginning of the keys that Ottla keeps for a topic. They are deleted with it. */
    public String notesOf(Uuid topicId) {
        return own(topicId + "/");
    }

    public String notesOf(RemotePartition partition) {
        return notesOf(partition.topicId()) + partition.partition() + "/";
    }

    public String segmentsOf(String topic, Uuid topicId) {
        return prefix + topic + "-" + topicId + "/";
    }

    public String segmentsOf(RemotePartition partition) {
        return segmentsOf(partition.topic(), partition.topicId()) + partition.partition() + "/";
    }

    public String summary(RemotePartition partition, Summary summary) {
        return notesOf(partition) + summary.leaderEpoch() + "-" + summary.logStartOffset() + SUMMARY;
    }

    public String erasure(RemotePartition partition, Erasure erasure) {
        return notesOf(partition) + erasure.leaderEpoch() + "-" + erasure.endOffset() + ERASED;
    }

    public String tombstone(Uuid topicId) {
        return tombstones() + topicId;
    }

    String tombstones() {
        return own("deleted/");
    }

    String stem(RemoteSegment segment) {
        return stem(segment.partition(), segment.baseOffset(), segment.id());
    }

    String stem(RemotePartition partition, long baseOffset, Uuid id) {
        return segmentsOf(partition) + String.format(Locale.ROOT, "%020d-%s", baseOffset, id);
    }
}
