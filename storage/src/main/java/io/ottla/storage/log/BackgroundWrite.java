package io.ottla.storage.log;

import io.ottla.storage.segment.PinnedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The write of a log's first staged batches, for another thread to {@link #run}. If the log's owner cannot wait for that
 * thread to begin, it does the write itself. So the write happens once.
 */
public final class BackgroundWrite {
    private final PinnedFile file;
    private final long position;
    private final ByteBuffer[] batches;
    private final long endOffset;
    private final long bytes;
    private final AtomicBoolean isTaken = new AtomicBoolean();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile IOException failure;

    /** @param file is unpinned after the write */
    BackgroundWrite(PinnedFile file, long position, StagedBatches staged, long endOffset) {
        this.file = file;
        this.position = position;
        this.batches = new ByteBuffer[staged.count()];
        for (int i = 0; i < batches.length; i++) {
            batches[i] = staged.buffers()[i].duplicate();
        }
        this.bytes = staged.bytes();
        this.endOffset = endOffset;
    }

    /** Writes the batches, and returns false if the log's owner was first. The owner handles a failure. */
    public boolean run() {
        if (!isTaken.compareAndSet(false, true)) {
            return false;
        }
        try {
            file.file().write(position, batches, 0, batches.length);
        } catch (IOException refused) {
            failure = refused;
        } catch (RuntimeException | Error broken) {
            failure = new IOException(broken);
            throw broken;
        } finally {
            end();
        }
        return true;
    }

    private void end() {
        ended.complete(null);
        file.unpin();
    }

    /** Returns when the batches are in the file. */
    void await() throws IOException {
        run();
        ended.join();
        if (failure != null) {
            throw failure;
        }
    }

    /** Returns when no thread writes the batches any more. The file may have some of them. */
    void cancel() {
        if (isTaken.compareAndSet(false, true)) {
            end();
        }
        ended.join();
    }

    /** Makes {@link #await} throw, although the batches are in the file. */
    void fail(IOException cause) {
        failure = cause;
    }

    boolean hasEnded() {
        return ended.isDone();
    }

    int count() {
        return batches.length;
    }

    long bytes() {
        return bytes;
    }

    long endOffset() {
        return endOffset;
    }
}
