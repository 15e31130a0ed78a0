package io.ottla.storage.log.state;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.Rebuild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files with a log's {@link CompactionMarks}.
 *
 * @param cleaned the cleaned offset that a copy has from its sources. The log's own is in the cleaner's checkpoint
 * @param onceCleaned the highest cleaned offset that a repair has taken back
 * @param rebuild the stored progress of a repair
 */
public record StoredMarks(OffsetMark removed, OffsetMark cleaned, OffsetMark onceCleaned, Optional<Rebuild> rebuild) {
    public static final StoredMarks NONE = new StoredMarks(
            new OffsetMark("removed-below-", 0, false),
            new OffsetMark("cleaned-below-", 0, false),
            new OffsetMark("once-cleaned-below-", 0, false),
            Optional.empty());

    /** Returns the marks in a folder with these files. Of several, the one that promises least stays. */
    public static StoredMarks take(Disk disk, Path folder, List<String> names) throws IOException {
        List<OffsetMark> removed = OffsetMark.in(names, NONE.removed.prefix());
        List<OffsetMark> cleaned = OffsetMark.in(names, NONE.cleaned.prefix());
        List<OffsetMark> onceCleaned = OffsetMark.in(names, NONE.onceCleaned.prefix());
        List<Rebuild> rebuilds = Rebuild.in(names);
        for (int i = 1; i < rebuilds.size(); i++) {
            disk.delete(folder.resolve(rebuilds.get(i).fileName()));
        }
        return removed.isEmpty() && cleaned.isEmpty() && onceCleaned.isEmpty() && rebuilds.isEmpty()
                ? NONE
                : new StoredMarks(
                        keepFirst(removed.reversed(), disk, folder).orElse(NONE.removed),
                        keepFirst(cleaned, disk, folder).orElse(NONE.cleaned),
                        keepFirst(onceCleaned.reversed(), disk, folder).orElse(NONE.onceCleaned),
                        rebuilds.stream().findFirst());
    }

    private static Optional<OffsetMark> keepFirst(List<OffsetMark> marks, Disk disk, Path folder) throws IOException {
        for (int i = 1; i < marks.size(); i++) {
            marks.get(i).delete(disk, folder);
        }
        return marks.stream().findFirst();
    }

    public StoredMarks withRemoved(OffsetMark mark) {
        return new StoredMarks(mark, cleaned, onceCleaned, rebuild);
    }

    public StoredMarks withCleaned(OffsetMark mark) {
        return new StoredMarks(removed, mark, onceCleaned, rebuild);
    }

    public StoredMarks withOnceCleaned(OffsetMark mark) {
        return new StoredMarks(removed, cleaned, mark, rebuild);
    }

    public StoredMarks withRebuild(Optional<Rebuild> progress) {
        return new StoredMarks(removed, cleaned, onceCleaned, progress);
    }
}
