package io.ottla.storage.log.environment;

import io.ottla.storage.Moment;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/**
 * Files that were renamed to {@code .deleted} and wait for {@code file.delete.delay.ms}. Owned by one thread, whose
 * logs add the files. The thread takes the due ones, and has them deleted in the background.
 */
public final class PendingDeletions {
    /** Beyond this number, the earliest files are due at once. A topic's delay could otherwise fill the heap. */
    private static final int WAITING_FILES_MAX = 4_000;

    private final PriorityQueue<Waiting> queue = new PriorityQueue<>();
    private int waitingFiles;
    private long latestMs;
    /** The total time by which the clock was set back. {@link #steady} adds it, so that files do not wait longer. */
    private long setBackMs;

    /** @param dueMs the due time on the {@link #steady} clock; {@link Deletion#dueMs} is on the system's clock */
    private record Waiting(Deletion deletion, long dueMs) implements Comparable<Waiting> {
        @Override
        public int compareTo(Waiting other) {
            return Long.compare(dueMs, other.dueMs);
        }
    }

    /**
     * Files to delete at {@code dueMs}, in this order. A folder is deleted with its files.
     *
     * @param keptAs if present, a folder that has {@linkplain CutFile#isOfReversal files of a reversal} keeps just
     *     these, and is renamed to this path
     */
    public record Deletion(Path logDir, List<Path> files, long dueMs, Optional<Path> keptAs) {
        public Deletion(Path logDir, List<Path> files, long dueMs) {
            this(logDir, files, dueMs, Optional.empty());
        }

        public boolean isIn(Path folder) {
            return files.stream().allMatch(file -> folder.equals(file.getParent()));
        }

        /** The same deletion for a folder whose files all exist elsewhere, so that it keeps none. */
        public Deletion ofDuplicate() {
            return new Deletion(logDir, files, dueMs);
        }

        /**
         * Deletes the files, up to the first that cannot be deleted. Any thread may call it.
         *
         * @throws StorageFailure when the disk refuses; after a {@link Shortage}, try again later
         */
        public void run(Disk disk) {
            RunningDeletion running = new RunningDeletion(this, disk);
            while (!running.isDone()) {
                running.next();
            }
        }
    }

    /** Adds files that are due after {@code delayMs}. */
    public void add(Path logDir, List<Path> files, long nowMs, long delayMs) {
        Deletion deletion = new Deletion(logDir, files, Moment.later(nowMs, delayMs));
        waitingFiles += files.size();
        queue.add(new Waiting(deletion, Moment.later(steady(nowMs), delayMs)));
    }

    /** Removes and returns the due deletions. */
    public List<Deletion> takeDue(long nowMs) {
        return take(steady(nowMs));
    }

    /** The time as if the clock had never been set back. */
    private long steady(long nowMs) {
        setBackMs += Math.max(0, latestMs - nowMs);
        latestMs = nowMs;
        return Moment.later(nowMs, setBackMs);
    }

    /**
     * Removes and returns all deletions, due or not. They need not run when the node stops: its next start finds the
     * files by their names, and deletes them.
     */
    public List<Deletion> takeAll() {
        return take(Moment.NEVER);
    }

    /** Removes and returns these deletions, due or not. Readers keep the files that they have open. */
    public List<Deletion> takeEarly(Predicate<Deletion> which) {
        List<Deletion> taken = new ArrayList<>();
        queue.removeIf(waiting -> which.test(waiting.deletion()) && taken.add(waiting.deletion()));
        taken.forEach(deletion -> waitingFiles -= deletion.files().size());
        return taken;
    }

    private List<Deletion> take(long upToMs) {
        List<Deletion> taken = new ArrayList<>();
        while (!queue.isEmpty() && (queue.peek().dueMs() <= upToMs || waitingFiles > WAITING_FILES_MAX)) {
            taken.add(queue.poll().deletion());
            waitingFiles -= taken.getLast().files().size();
        }
        return taken;
    }

    public boolean isEmpty() {
        return queue.isEmpty();
    }
}
