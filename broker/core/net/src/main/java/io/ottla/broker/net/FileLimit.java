package io.ottla.broker.net;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The number of files that this process may open. Each connection takes one. */
public final class FileLimit {
    /** The limits of this process, as Linux shows them. */
    public static final Path LIMITS = Path.of("/proc/self/limits");

    private static final Pattern LIMIT_LINE = Pattern.compile("Max open files\\s+(\\d+|unlimited)\\s.*");

    private FileLimit() {}

    /** Empty on other systems than Linux. */
    public static OptionalInt ofThisProcess() {
        try {
            return in(Files.readAllLines(LIMITS));
        } catch (IOException otherSystem) {
            return OptionalInt.empty();
        }
    }

    /** @param limits the lines of {@link #LIMITS} */
    public static OptionalInt in(List<String> limits) {
        return limits.stream()
                .map(LIMIT_LINE::matcher)
                .filter(Matcher::matches)
                .mapToInt(line -> number(line.group(1)))
                .findFirst();
    }

    private static int number(String limit) {
        // A longer number could overflow an int. A limit that high is as good as none.
        return limit.length() > 9 || limit.equals("unlimited") ? Integer.MAX_VALUE : Integer.parseInt(limit);
    }
}
