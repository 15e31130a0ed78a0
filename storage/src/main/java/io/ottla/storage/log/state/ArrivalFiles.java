package io.ottla.storage.log.state;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.retention.Arrivals;
import io.ottla.storage.retention.Arrivals.Step;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores a log's {@link Arrivals} as it stores a {@link Mark}: each step is an empty file, such as {@code
 * arrival-120-1800000000000}. Kafka and earlier releases ignore these files.
 */
final class ArrivalFiles {
    private static final String PREFIX = "arrival-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(0|[1-9]\\d{0,17})-(0|[1-9]\\d{0,17})");

    private ArrivalFiles() {}

    /** Returns the arrivals in a folder with these files, and deletes the files that an interrupted change has left. */
    static Arrivals take(Disk disk, Path folder, List<String> names) throws IOException {
        List<Step> found = names.stream()
                .filter(name -> name.startsWith(PREFIX))
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .map(name -> new Step(Long.parseLong(name.group(1)), Long.parseLong(name.group(2))))
                .toList();
        if (found.isEmpty()) {
            return Arrivals.NONE;
        }
        Arrivals arrivals = Arrivals.of(found.stream());
        change(found, arrivals.steps(), disk, folder);
        return arrivals;
    }

    /** Creates the new files first, so that no record looks older after a crash. */
    static void change(List<Step> before, List<Step> after, Disk disk, Path folder) throws IOException {
        try {
            for (Step step : after) {
                if (!before.contains(step)) {
                    disk.open(pathOf(step, folder), Disk.Mode.CREATE).close();
                }
            }
            for (Step step : before) {
                if (!after.contains(step)) {
                    disk.delete(pathOf(step, folder));
                }
            }
        } catch (NoSuchFileException deleted) {
            // The folder of a deleted topic may be gone before its log is closed.
        }
    }

    private static Path pathOf(Step step, Path folder) {
        return folder.resolve(PREFIX + step.offset() + "-" + step.timeMs());
    }
}
