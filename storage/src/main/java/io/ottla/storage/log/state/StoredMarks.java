package io.ottla.storage.log.state;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.Rebuild;
import io.ottla.storage.retention.Arrivals;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The {@link Mark}s in a log's folder. Immutable.
 *
 * @param unstoredOffset the removed offset while it has no file, as in a log without other replicas
 */
public record StoredMarks(Map<Mark, List<Long>> files, long unstoredOffset, Arrivals arrivals) {
    private static final StoredMarks NONE = new StoredMarks(Map.of(), 0, Arrivals.NONE);

    /** Returns the marks in a folder with these files. Of several, only the one that promises least stays. */
    public static StoredMarks take(Disk disk, Path folder, List<String> names) throws IOException {
        Map<Mark, List<Long>> files = new EnumMap<>(Mark.class);
        for (Mark mark : Mark.values()) {
            for (List<Long> numbers : mark.in(names)) {
                if (files.putIfAbsent(mark, numbers) != null) {
                    disk.delete(folder.resolve(mark.fileName(numbers)));
                }
            }
        }
        Arrivals arrivals = ArrivalFiles.take(disk, folder, names);
        return files.isEmpty() && arrivals.isEmpty() ? NONE : new StoredMarks(files, 0, arrivals);
    }

    public Optional<List<Long>> numbers(Mark mark) {
        return Optional.ofNullable(files.get(mark));
    }

    public boolean has(Mark mark) {
        return files.containsKey(mark);
    }

    /** The mark's first number; 0 without the mark. */
    public long offset(Mark mark) {
        return has(mark) ? files.get(mark).getFirst() : mark == Mark.REMOVED ? unstoredOffset : 0;
    }

    public Optional<Rebuild> rebuild() {
        return numbers(Mark.REBUILD).map(Rebuild::of);
    }

    public StoredMarks withUnstored(long removedOffset) {
        return new StoredMarks(files, removedOffset, arrivals);
    }

    StoredMarks store(Arrivals next, Disk disk, Path folder) throws IOException {
        ArrivalFiles.change(arrivals.steps(), next.steps(), disk, folder);
        return new StoredMarks(files, unstoredOffset, next);
    }

    /** Creates or renames a mark's file, or deletes it if there are no numbers. Returns the new marks. */
    public StoredMarks store(Mark mark, List<Long> numbers, Disk disk, Path folder) throws IOException {
        if (numbers.equals(files.getOrDefault(mark, List.of()))) {
            return this;
        }
        Path former = folder.resolve(mark.fileName(files.getOrDefault(mark, numbers)));
        try {
            if (numbers.isEmpty()) {
                disk.delete(former);
            } else if (has(mark) && disk.exists(former)) {
                disk.rename(former, folder.resolve(mark.fileName(numbers)));
            } else {
                disk.open(folder.resolve(mark.fileName(numbers)), Disk.Mode.CREATE)
                        .close();
            }
        } catch (NoSuchFileException deleted) {
            // The folder of a deleted topic may be gone before its log is closed.
        }
        Map<Mark, List<Long>> changed = new EnumMap<>(Mark.class);
        changed.putAll(files);
        changed.compute(mark, (same, before) -> numbers.isEmpty() ? null : numbers);
        return new StoredMarks(changed, unstoredOffset, arrivals);
    }
}
