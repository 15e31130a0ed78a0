package io.ottla.broker.data.partition;

import io.ottla.wire.api.ErrorCode;
import java.util.function.Consumer;

/** Receives the result of {@link PartitionTable#find}, on the thread that runs the partition's shard. */
public interface PartitionReceiver {
    /** The partition is on this broker and can be used. */
    void found(Partition partition);

    /** The partition is on another broker, does not exist, or cannot be used. */
    void missing(ErrorCode error);

    /** Passes the partition to {@code found}, or the error to {@code missing}. */
    static PartitionReceiver of(Consumer<Partition> found, Consumer<ErrorCode> missing) {
        return new PartitionReceiver() {
            @Override
            public void found(Partition partition) {
                found.accept(partition);
            }

            @Override
            public void missing(ErrorCode error) {
                missing.accept(error);
            }
        };
    }
}
