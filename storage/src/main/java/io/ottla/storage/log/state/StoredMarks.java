package io.ottla.storage.log.state;

import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files with a log's {@link CompactionMarks}.
 *
 * @param cleaned the cleaned offset that a copy has from its sources. The log's own is in the cleaner's checkpoint
 * @param onceCleaned the highest cleaned offset that a repair has taken back
 */
public record StoredMarks(OffsetMark removed, OffsetMark cleaned, OffsetMark onceCleaned) {
    public static final StoredMarks NONE = new StoredMarks(
            new OffsetMark("removed-below-", 0, false),
            new OffsetMark("cleaned-below-", 0, false),
            new OffsetMark("once-cleaned-below-", 0, false));

    /** Returns the marks in a folder with these files. Of several, the one that promises least stays. */
    public static StoredMarks take(Disk disk, Path folder, List<String> names) throws IOException {
        List<OffsetMark> removed = OffsetMark.in(names, NONE.removed.prefix());
        List<OffsetMark> cleaned = OffsetMark.in(names, NONE.cleaned.prefix());
        List<OffsetMark> onceCleaned = OffsetMark.in(names, NONE.onceCleaned.prefix());
        return removed.isEmpty() && cleaned.isEmpty() && onceCleaned.isEmpty()
                ? NONE
                : new StoredMarks(
                        keepFirst(removed.reversed(), disk, folder).orElse(NONE.removed),
                        keepFirst(cleaned, disk, folder).orElse(NONE.cleaned),
                        keepFirst(onceCleaned.reversed(), disk, folder).orElse(NONE.onceCleaned));
    }

    private static Optional<OffsetMark> keepFirst(List<OffsetMark> marks, Disk disk, Path folder) throws IOException {
        for (int i = 1; i < marks.size(); i++) {
            marks.get(i).delete(disk, folder);
        }
        return marks.stream().findFirst();
    }

    public StoredMarks withRemoved(OffsetMark mark) {
        return new StoredMarks(mark, cleaned, onceCleaned);
    }

    public StoredMarks withCleaned(OffsetMark mark) {
        return new StoredMarks(removed, mark, onceCleaned);
    }

    public StoredMarks withOnceCleaned(OffsetMark mark) {
        return new StoredMarks(removed, cleaned, mark);
    }
}
