package io.ottla.bench.proc;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Limits each node's memory, with its page cache, as a container does. It needs root and cgroup v1. For use by one thread. */
public final class MemoryLimits implements Closeable {
    private final ControlGroups groups = new ControlGroups("memory");

    /** Makes a group below that of this program, and returns the words that run a command in it. */
    public List<String> add(long bytes) throws IOException {
        Path group = groups.add();
        Files.writeString(group.resolve("memory.limit_in_bytes"), Long.toString(bytes));
        return ControlGroups.launcherOf(group);
    }

    /** Removes the groups, whose processes must have ended. */
    @Override
    public void close() throws IOException {
        groups.close();
    }
}
