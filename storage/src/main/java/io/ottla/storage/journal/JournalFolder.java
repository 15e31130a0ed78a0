package io.ottla.storage.journal;

import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * The names of a journal in its data folder.
 *
 * <pre>
 *   ottla-journal/0, ottla-journal/1
 *   .kafka_cleanshutdown/start_ottla_and_stop_it_cleanly
 * </pre>
 *
 * <p>The second is the barrier. Kafka and release 1.0.0 know no journal, but must read or delete the marker of a clean
 * stop before they open a log. They refuse the data folder if a folder has the marker's name.
 */
public record JournalFolder(Disk disk, Path logDir) {
    public static final String NAME = "ottla-journal";
    public static final String BARRIER = ".kafka_cleanshutdown";

    private static final String ADVICE = "start_ottla_and_stop_it_cleanly";

    public List<Path> files() {
        return List.of(logDir.resolve(NAME).resolve("0"), logDir.resolve(NAME).resolve("1"));
    }

    public boolean exists() throws IOException {
        return disk.exists(logDir.resolve(NAME)) || hasBarrier();
    }

    boolean hasFiles() throws IOException {
        for (Path file : files()) {
            if (!disk.exists(file)) {
                return false;
            }
        }
        return true;
    }

    boolean hasBarrier() throws IOException {
        return disk.stat(logDir.resolve(BARRIER)).kind() == Disk.Kind.FOLDER;
    }

    /** Creates what is missing, durably. Several threads may do so at once. */
    void create() throws IOException {
        if (!disk.exists(logDir)) {
            // A data folder that has vanished must not return empty.
            throw new NoSuchFileException(logDir.toString());
        }
        create(logDir.resolve(BARRIER), List.of(logDir.resolve(BARRIER).resolve(ADVICE)));
        create(logDir.resolve(NAME), files());
        disk.forceDirectory(logDir);
    }

    private void create(Path folder, List<Path> files) throws IOException {
        disk.createFolders(folder);
        for (Path file : files) {
            disk.open(file, Disk.Mode.CREATE).close();
        }
        disk.forceDirectory(folder);
    }

    /** Gives the journal a name that no start looks at, such as {@code ottla-journal.unreadable.1}. Returns its new path. */
    Path setAside() throws IOException {
        for (int number = 1; ; number++) {
            Path kept = logDir.resolve(NAME + ".unreadable." + number);
            if (!disk.exists(kept)) {
                disk.rename(logDir.resolve(NAME), kept);
                disk.forceDirectory(logDir);
                return kept;
            }
        }
    }

    /** Call this only when the segments have all entries on disk. */
    void delete() throws IOException {
        for (Path folder : List.of(logDir.resolve(NAME), logDir.resolve(BARRIER))) {
            if (disk.stat(folder).kind() == Disk.Kind.FOLDER) {
                for (String name : disk.list(folder)) {
                    disk.delete(folder.resolve(name));
                }
                disk.delete(folder);
            }
        }
        disk.forceDirectory(logDir);
    }
}
