package io.ottla.broker.data.logs;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the checkpoint files of the data folders. Owned by the {@link KeeperThread}. */
final class CheckpointWriter {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointWriter.class);
    private static final long PAUSE_MS = 1_000;

    private final LogDirs dirs;
    private final KeeperThread keeper;
    private final Consumer<StorageFailure> failed;

    CheckpointWriter(LogDirs dirs, KeeperThread keeper, Consumer<StorageFailure> failed) {
        this.dirs = dirs;
        this.keeper = keeper;
        this.failed = failed;
    }

    /**
     * Records changed offsets for a checkpoint.
     *
     * @param complete whether to write the checkpoint file now
     */
    void note(OffsetCheckpoint checkpoint, Map<TopicPartition, Long> offsets, boolean complete) {
        dirs.note(checkpoint, offsets);
        if (complete) {
            write(checkpoint);
        }
    }

    /** Writes all checkpoint files, for example after a log has moved to another data folder. */
    void writeAll() {
        for (OffsetCheckpoint checkpoint : OffsetCheckpoint.values()) {
            write(checkpoint);
        }
    }

    /** Stores offsets of one log in the map's order, if necessary after several attempts. Then calls {@code stored}. */
    void store(TopicPartition partition, SequencedMap<OffsetCheckpoint, Long> offsets, Runnable stored) {
        Runnable steps = stored;
        for (OffsetCheckpoint checkpoint : offsets.reversed().keySet()) {
            dirs.note(checkpoint, Map.of(partition, offsets.get(checkpoint)));
            Runnable next = steps;
            steps = () -> writeFor(partition, checkpoint, next);
        }
        steps.run();
    }

    private void writeFor(TopicPartition partition, OffsetCheckpoint checkpoint, Runnable stored) {
        if (tryWriteFor(partition, checkpoint)) {
            stored.run();
        } else {
            keeper.later(PAUSE_MS, () -> writeFor(partition, checkpoint, stored));
        }
    }

    /**
     * Writes the checkpoint file only in the data folder that has the partition. Other data folders may be full or
     * read-only for a long time. Returns false if the file has to be written again later.
     */
    boolean tryWriteFor(TopicPartition partition, OffsetCheckpoint checkpoint) {
        return dirs.dirOf(partition).map(dir -> write(checkpoint, dir)).orElse(true);
    }

    private void write(OffsetCheckpoint checkpoint) {
        dirs.online().forEach(dir -> write(checkpoint, dir));
    }

    /** Returns false if the file has to be written again later. */
    boolean write(OffsetCheckpoint checkpoint, LogDir dir) {
        try {
            dirs.write(checkpoint, dir);
        } catch (Shortage shortage) {
            // The old file stays valid, and the next checkpoint is written soon.
            LOG.warn("Could not write {}; trying again later: {}", checkpoint.fileName(), shortage.getMessage());
            return false;
        } catch (StorageFailure failure) {
            failed.accept(failure);
            // A folder that has failed is offline now, and needs no checkpoint file.
            return failure.concernsLogDir();
        }
        return true;
    }
}
