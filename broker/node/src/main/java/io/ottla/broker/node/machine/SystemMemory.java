package io.ottla.broker.node.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the memory that this process may use, and estimates the page cache. Reads {@code /proc} and {@code /sys},
 * since asking the JVM would delay the start of the broker.
 */
public final class SystemMemory {
    private static final Path MACHINE = Path.of("/proc/meminfo");

    /**
     * Lists the control groups of this process, one line for each hierarchy: {@code 0::/system.slice/ottla.service}.
     */
    private static final Path GROUPS = Path.of("/proc/self/cgroup");

    private static final Path GROUP_TREES = Path.of("/sys/fs/cgroup");
    private static final Pattern GROUP_LINE = Pattern.compile("\\d+:([^:]*):/(.*)");

    private static final Pattern TOTAL_LINE = Pattern.compile("MemTotal:\\s+(\\d{1,15}) kB");
    private static final Pattern LIMIT_LINE = Pattern.compile("\\d{1,18}");

    /** Assumed when the memory of the machine is not known. */
    private static final long USUAL_BYTES = 4L << 30;

    private SystemMemory() {}

    /** Returns half of the memory, in bytes. Programs need the other half. */
    static long forPageCache() {
        return forPageCache(lines(MACHINE), limits(lines(GROUPS), GROUP_TREES));
    }

    /** Returns a third of the memory, in bytes: the part of the page cache that old records may take. */
    static long forHistory() {
        return forPageCache() / 3 * 2;
    }

    /** The bytes above which the kernel ends this process; empty if its container or service has no limit. */
    public static OptionalLong processLimit() {
        return processLimit(lines(GROUPS), GROUP_TREES);
    }

    static OptionalLong processLimit(Stream<String> groups, Path trees) {
        return lowest(limits(groups, trees, List.of("memory.max")));
    }

    /**
     * The memory limits of this process, from its control groups and their parents. These limits include the page
     * cache. In a container, {@link #GROUPS} may name folders that exist only on the host. The container's limit is
     * then in the top folder.
     */
    static Stream<String> limits(Stream<String> groups, Path trees) {
        // The kernel evicts cached pages at memory.high already.
        return limits(groups, trees, List.of("memory.max", "memory.high"));
    }

    private static Stream<String> limits(Stream<String> groups, Path trees, List<String> filesOfVersion2) {
        return groups.map(GROUP_LINE::matcher).filter(Matcher::matches).flatMap(group -> {
            // In version 2 of control groups, the line names no controllers.
            boolean second = group.group(1).isEmpty();
            if (!second && !List.of(group.group(1).split(",")).contains("memory")) {
                return Stream.empty();
            }
            Path top = second ? trees : trees.resolve("memory");
            List<String> files = second ? filesOfVersion2 : List.of("memory.limit_in_bytes");
            Path own = top.resolve(group.group(2)).normalize();
            return Stream.iterate(own.startsWith(top) ? own : top, folder -> folder.startsWith(top), Path::getParent)
                    .flatMap(folder -> files.stream().flatMap(file -> lines(folder.resolve(file))));
        });
    }

    static long forPageCache(Stream<String> ofMachine, Stream<String> ofGroups) {
        long machine = ofMachine
                .map(TOTAL_LINE::matcher)
                .filter(Matcher::matches)
                .mapToLong(line -> Long.parseLong(line.group(1)) << 10)
                .findFirst()
                .orElse(USUAL_BYTES);
        return Math.min(machine, lowest(ofGroups).orElse(machine)) / 2;
    }

    /** A group without a limit has "max", or a huge number. */
    private static OptionalLong lowest(Stream<String> limits) {
        return limits.filter(line -> LIMIT_LINE.matcher(line).matches())
                .mapToLong(Long::parseLong)
                .min();
    }

    private static Stream<String> lines(Path file) {
        try {
            return Files.readAllLines(file).stream();
        } catch (IOException otherSystem) {
            return Stream.empty();
        }
    }
}
