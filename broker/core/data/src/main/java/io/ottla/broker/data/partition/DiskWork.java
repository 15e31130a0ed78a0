package io.ottla.broker.data.partition;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs tasks that block on a disk. They have their own threads, so that clients' requests need not wait for them. */
@FunctionalInterface
public interface DiskWork {
    /**
     * Runs {@code task} soon on another thread. Then always calls {@code done} on that thread. {@code done} gets the
     * exception that ended the task, or empty after a success. If the disk failed, the exception is a {@link
     * io.ottla.storage.log.StorageFailure}.
     */
    void submit(Runnable task, Consumer<Optional<Throwable>> done);

    /** The threads for the work in one data folder. A sick disk then cannot take the threads that other disks need. */
    default DiskWork forFolder(Path dir) {
        return this;
    }

    /** Further threads of a data folder, for old records. Urgent work then does not queue behind those. */
    default DiskWork forHistory(Path dir) {
        return forFolder(dir.resolve("history"));
    }

    /** Further threads of a data folder, for preloads. A round of retention may queue one for each partition. */
    default DiskWork forPreloads(Path dir) {
        return forFolder(dir.resolve("preloads"));
    }

    /** Runs {@code task} on the calling thread, and passes its outcome to {@code done}. */
    static void run(Runnable task, Consumer<Optional<Throwable>> done) {
        Optional<Throwable> failure = Optional.empty();
        try {
            task.run();
        } catch (RuntimeException | Error broken) {
            // Unexpected errors are passed on too, or the caller would wait for ever.
            failure = Optional.of(broken);
        }
        done.accept(failure);
    }
}
