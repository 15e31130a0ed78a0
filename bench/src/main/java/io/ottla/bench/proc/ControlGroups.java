package io.ottla.bench.proc;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Groups of one controller of cgroup v1, below the group of this program. For use by one thread. */
final class ControlGroups implements Closeable {
    private final String controller;
    private final List<Path> groups = new ArrayList<>();

    /** @param controller such as {@code blkio} */
    ControlGroups(String controller) {
        this.controller = controller;
    }

    /** @throws IOException if the machine has no such groups */
    Path add() throws IOException {
        Path group = Files.createTempDirectory(ownGroup(), "ottla-bench");
        groups.add(group);
        return group;
    }

    /** The words that run a command in a group. */
    static List<String> launcherOf(Path group) {
        return List.of(
                "sh",
                "-c",
                "echo $$ > \"$0\" && exec \"$@\"",
                group.resolve("cgroup.procs").toString());
    }

    private Path ownGroup() throws IOException {
        String mark = ":" + controller + ":";
        return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .filter(line -> line.contains(mark))
                .map(line -> Path.of("/sys/fs/cgroup", controller, line.substring(line.indexOf(mark) + mark.length())))
                .findFirst()
                .orElseThrow(() -> new IOException("this machine has no " + controller + " of cgroup v1"));
    }

    /** Removes the groups, whose processes must have ended. */
    @Override
    public void close() throws IOException {
        while (!groups.isEmpty()) {
            Files.delete(groups.removeLast());
        }
    }
}
