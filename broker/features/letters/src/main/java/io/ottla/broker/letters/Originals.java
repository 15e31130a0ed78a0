package io.ottla.broker.letters;

import io.ottla.broker.peer.client.Topics;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchRecord;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** Reads the records that letters point to. Letters come in about the order of their records, so a fetch serves many. */
final class Originals implements AutoCloseable {
    private static final int READERS_MAX = 16;

    private final ClusterLink cluster;

    /** The reader that was used last is the last. */
    private final SequencedMap<TopicPartition, CommittedReader> readers = new LinkedHashMap<>();

    Originals(ClusterLink cluster) {
        this.cluster = cluster;
    }

    /** Empty if the record is gone or damaged, or the user may not read it. */
    Optional<BatchRecord> at(DeadLetter.Origin origin) throws IOException {
        TopicPartition source = origin.source();
        var found = cluster.insist(() -> cluster.describe(source.topic()));
        if (!found.isOk()
                || !Topics.mayRead(found.value())
                || source.partition() >= found.value().partitions().size()) {
            return Optional.empty();
        }
        CommittedReader reader = readers.get(source);
        if (reader == null) {
            reader = new CommittedReader(cluster, found.value().topicId(), source, origin.offset());
        }
        readers.putLast(source, reader);
        if (readers.size() > READERS_MAX) {
            readers.pollFirstEntry().getValue().close();
        }
        reader.seek(origin.offset());
        try {
            return reader.next(origin.offset() + 1);
        } catch (CommittedReader.UnreadableException damaged) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        readers.values().forEach(CommittedReader::close);
    }
}
