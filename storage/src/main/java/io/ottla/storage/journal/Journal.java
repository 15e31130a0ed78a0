package io.ottla.storage.journal;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.FailedSyncMark;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.SpaceReserve;
import io.ottla.storage.log.StorageFailure;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal of one data folder. Any thread may submit entries. One thread at a time writes them, and all that arrive
 * during an fsync share the next one. It has no files and no buffer until a second log asks for it.
 */
public final class Journal {
    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

    private final JournalFolder folder;
    private final long bytesMax;
    private final SpaceReserve reserve;
    private final Executor threads;
    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();

    /** The thread that raises this from 0 starts the writing, which ends when it is 0 again. */
    private final AtomicInteger unanswered = new AtomicInteger();

    private final AtomicReference<TopicPartition> firstLog = new AtomicReference<>();
    private volatile boolean isWanted;
    private volatile boolean isCreated;

    /** After a failure, the files stay as they are for the next start. */
    private volatile Optional<Throwable> failure = Optional.empty();

    /** Null until the first entry. */
    private JournalWriter writer;

    private record Request(List<JournalEntry> entries, boolean erases, Consumer<Optional<Throwable>> done) {}

    /** @param threads may block on the disk. The journal uses two at a time */
    public Journal(JournalFolder folder, long bytesMax, SpaceReserve reserve, Executor threads) {
        this.folder = folder;
        this.bytesMax = bytesMax;
        this.reserve = reserve;
        this.threads = threads;
    }

    /** Notes a log whose acknowledgements wait for flushes. Returns false while it is the only one, which gains nothing. */
    public boolean serves(TopicPartition log) {
        if (!isWanted && !firstLog.compareAndSet(null, log) && !firstLog.get().equals(log)) {
            isWanted = true;
        }
        return isWanted;
    }

    /** Creates the files, unless they exist. Call this before a {@link JournalMark} is created. */
    public void create() throws IOException {
        if (!isCreated) {
            folder.create();
            isCreated = true;
        }
    }

    /**
     * Does {@link JournalMark#remove} for an open log. After a failure, all marks stay: the kernel may have dropped
     * a segment's bytes, and then reports success for its next fsync.
     */
    public void release(MarkedSegment segment) throws IOException {
        JournalMark mark = segment.mark();
        if (!folder.disk().exists(mark.path())) {
            return;
        }
        try {
            segment.force(folder.disk());
        } catch (ShortageException | NoSuchFileException | NoPermissionException notOpened) {
            throw notOpened;
        } catch (IOException refused) {
            fail(refused);
        }
        if (failure.isPresent()) {
            throw new IOException("the journal has failed: " + failure.get().getMessage(), failure.get());
        }
        folder.disk().delete(mark.path());
    }

    /** @param done is called on another thread, with a failure or when the entries are durable */
    public void submit(List<JournalEntry> entries, Consumer<Optional<Throwable>> done) {
        add(new Request(entries, false, done));
    }

    /** Forces the segments and empties the files, so that the journal has no copy of a deleted record. */
    public CompletableFuture<Void> erase() {
        CompletableFuture<Void> erased = new CompletableFuture<>();
        add(new Request(
                List.of(),
                true,
                cause -> cause.ifPresentOrElse(erased::completeExceptionally, () -> erased.complete(null))));
        return erased;
    }

    private void add(Request request) {
        requests.add(request);
        if (unanswered.getAndIncrement() == 0) {
            threads.execute(this::writeAll);
        }
    }

    private void writeAll() {
        List<Request> group = new ArrayList<>();
        for (int count = unanswered.get(); count > 0; count = unanswered.addAndGet(-count)) {
            while (group.size() < count) {
                group.add(requests.remove());
            }
            if (failure.isEmpty() && !group.stream().allMatch(Request::erases)) {
                write(group);
            }
            for (Request request : group) {
                request.done().accept(request.erases() ? eraseNow() : failure);
            }
            group.clear();
        }
    }

    private void write(List<Request> group) {
        try {
            if (writer == null) {
                writer = new JournalWriter(folder, bytesMax, reserve, this::forceLater);
            }
            for (Request request : group) {
                for (JournalEntry entry : request.entries()) {
                    writer.add(entry);
                }
            }
            writer.commit();
        } catch (IOException refused) {
            fail(refused);
        } catch (RuntimeException | Error broken) {
            // The callers would otherwise wait for ever.
            failure = Optional.of(broken);
        }
    }

    private Optional<Throwable> eraseNow() {
        try {
            if (writer != null && failure.isEmpty()) {
                writer.erase();
            }
        } catch (ShortageException passing) {
            return Optional.of(passing);
        } catch (IOException refused) {
            fail(refused);
        } catch (RuntimeException | Error broken) {
            failure = Optional.of(broken);
        }
        return failure;
    }

    private void forceLater(UnforcedSegments segments) {
        try {
            threads.execute(() -> force(segments));
        } catch (RejectedExecutionException stopping) {
            LOG.debug("The stop forces the journaled segments in {}", folder.logDir(), stopping);
        }
    }

    private void force(UnforcedSegments segments) {
        try {
            segments.force();
        } catch (ShortageException passing) {
            LOG.debug("The end of the next round forces the journaled segments in {}", folder.logDir(), passing);
        } catch (IOException refused) {
            fail(refused);
        }
    }

    /** Keeps all entries for the next start. Whatever the cause, the returned failure concerns the whole data folder. */
    public StorageFailure fail(IOException refused) {
        IOException cause = new IOException(RefusalReason.of(refused), refused);
        StorageFailure lasting = new StorageFailure(folder.logDir(), "flushing through the journal", cause);
        failure = Optional.of(lasting);
        FailedSyncMark.setAfter(refused, folder.disk(), folder.logDir());
        return lasting;
    }

    /**
     * Deletes the journal at a clean stop, after its threads have ended and all logs are closed.
     *
     * @return false if the next start needs it
     */
    public boolean delete() {
        try {
            if (isWanted && failure.isEmpty()) {
                if (writer != null) {
                    writer.forceSegments();
                }
                folder.delete();
            }
        } catch (IOException refused) {
            fail(refused);
        }
        failure.ifPresent(cause -> LOG.warn("The journal stays for the next start: {}", cause.getMessage()));
        return failure.isEmpty();
    }

    /** Closes the open file, after the journal's threads have ended. */
    public void close() {
        try {
            if (writer != null) {
                writer.close();
            }
        } catch (IOException refused) {
            LOG.warn("Could not close the journal in {}: {}", folder.logDir(), refused.getMessage());
        }
    }
}
