package io.ottla.storage.log.state;

import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Hides the file of {@link Mark#REBUILD} from Kafka while no broker uses the log. Kafka also opens the directories that end
 * in {@code -stray} and {@code -delete}, and would refuse to start. The file gets its name back when the log is used again.
 */
public final class RebuildFile {
    private static final String HIDDEN = ".unused";

    private RebuildFile() {}

    public static void hide(Disk disk, Path folder) throws IOException {
        for (List<Long> numbers : Mark.REBUILD.in(disk.list(folder))) {
            String name = Mark.REBUILD.fileName(numbers);
            disk.rename(folder.resolve(name), folder.resolve(name + HIDDEN));
        }
    }

    /** Undoes {@link #hide}, and returns the names in the folder. */
    public static List<String> reveal(Disk disk, Path folder) throws IOException {
        List<String> names = disk.list(folder);
        List<String> hidden = names.stream()
                .filter(name -> name.endsWith(HIDDEN))
                .map(name -> name.substring(0, name.length() - HIDDEN.length()))
                .toList();
        for (List<Long> numbers : Mark.REBUILD.in(hidden)) {
            String name = Mark.REBUILD.fileName(numbers);
            disk.rename(folder.resolve(name + HIDDEN), folder.resolve(name));
        }
        return hidden.isEmpty() ? names : disk.list(folder);
    }
}
