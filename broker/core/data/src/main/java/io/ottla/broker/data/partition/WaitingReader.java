package io.ottla.broker.data.partition;

/** A reader that always waits for the disk. It fails at once if its log is still being opened. */
public interface WaitingReader extends PartitionReader {
    @Override
    default boolean waitsForLog() {
        return false;
    }

    @Override
    default boolean waitsFor(int maxBytes) {
        return true;
    }

    @Override
    default void passOver(Partition partition) {
        throw new IllegalStateException("this reader waits for the disk");
    }
}
