package io.ottla.storage.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Changes to the files of a log, for another thread to {@link #run}. The log's owner adds the steps before, and takes
 * note of them afterwards. If it cannot wait for that thread to begin, it runs the steps itself. So each runs once at most.
 */
public final class BackgroundWrite {
    private final List<Step> steps = new ArrayList<>();
    private final Queue<Runnable> notes = new ArrayDeque<>();
    private final List<PinnedFile> pinned = new ArrayList<>(1);
    private final AtomicBoolean isTaken = new AtomicBoolean();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    // The owner reads these two only after the end.
    private int unnotedSteps;
    private IOException failure;

    /** Work on a file. It must not touch the log's objects. */
    @FunctionalInterface
    public interface Step {
        void run() throws IOException;
    }

    /** @param note is run by the owner if the step has succeeded, even if a later one fails */
    public void add(Step step, Runnable note) {
        steps.add(step);
        notes.add(note);
    }

    /** Adds a step that writes batches at {@code position}. The file stays open until the steps have ended. */
    void addBatches(LogFile file, long position, ByteBuffer[] batches) throws IOException {
        PinnedFile open = file.openedToWrite(position).pin();
        pinned.add(open);
        add(() -> open.file().write(position, joined(batches)), () -> {});
    }

    /** Java locks a file during a gathering write. An I/O loop that sends from the file would then wait for the disk. */
    private static ByteBuffer joined(ByteBuffer[] batches) {
        if (batches.length == 1) {
            return batches[0];
        }
        ByteBuffer all = ByteBuffer.allocate(
                Arrays.stream(batches).mapToInt(ByteBuffer::remaining).sum());
        Arrays.stream(batches).forEach(all::put);
        return all.flip();
    }

    public int steps() {
        return steps.size();
    }

    /** Runs the steps until one fails. Returns false if another thread was first. The owner handles a failure. */
    public boolean run() {
        if (!isTaken.compareAndSet(false, true)) {
            return false;
        }
        try {
            for (Step step : steps) {
                step.run();
                unnotedSteps++;
            }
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
        pinned.forEach(PinnedFile::unpin);
    }

    /** Returns when the steps have run, with or without success. */
    public void join() {
        run();
        ended.join();
    }

    /** Waits for the steps, and takes note of them. Throws the failure of one, each time that it is called. */
    public void await() throws IOException {
        join();
        takeNotes();
        if (failure != null) {
            throw failure;
        }
    }

    /** Drops the steps if they have not begun. Otherwise, waits for them and takes note of them. */
    public void cancel() {
        if (isTaken.compareAndSet(false, true)) {
            end();
        }
        ended.join();
        takeNotes();
    }

    /** Makes {@link #await} throw, although the steps have ended. */
    public void fail(IOException cause) {
        failure = cause;
    }

    private void takeNotes() {
        for (; unnotedSteps > 0; unnotedSteps--) {
            notes.remove().run();
        }
    }
}
