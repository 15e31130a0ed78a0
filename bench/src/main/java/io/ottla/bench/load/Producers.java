package io.ottla.bench.load;

import io.ottla.wire.batch.Compression;
import java.nio.ByteBuffer;
import java.time.Duration;

/** The producers that a {@link ClusterLoad} imitates. Their records have 1,000 bytes. */
public enum Producers {
    /** Batches of 16 KB on several connections, since Kafka serves the requests of one connection one after the other. */
    FULL_BATCHES(1, 8, Duration.ZERO),
    /** Keys spread the records of each producer over all partitions, so that a batch has one record. */
    FIFTY_WITH_KEYS(50, 1, Duration.ofMillis(5));

    private static final int RECORD_BYTES = 1_000;

    final int count;
    final int connectionsToANode;
    final long lingerNanos;

    Producers(int count, int connectionsToANode, Duration linger) {
        this.count = count;
        this.connectionsToANode = connectionsToANode;
        lingerNanos = linger.toNanos();
    }

    ByteBuffer batch() {
        return switch (this) {
            case FULL_BATCHES ->
                Payload.ofSize(16_384, RECORD_BYTES, Compression.NONE).bytes();
            case FIFTY_WITH_KEYS -> new KeyedBatches(Integer.MAX_VALUE, 1, RECORD_BYTES).next();
        };
    }
}
