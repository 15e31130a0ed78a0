package io.ottla.broker.data.logs;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.LogDir;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The logs that were found at the start and could not be opened. Some are recovered later, when the disk has room
 * again. While a recovery runs on another thread, other work on the log's folder waits here. Owned by the {@link
 * KeeperThread}.
 */
final class UnrecoveredLogs {
    private final Map<TopicPartition, FoundPartition> logs = new HashMap<>();
    /** For each running recovery, the steps that wait for its end. */
    private final Map<TopicPartition, List<Runnable>> running = new HashMap<>();

    private boolean stopped;

    void add(FoundPartition log) {
        logs.put(log.partition(), log);
    }

    /** Removes a log that was opened or deleted. */
    void remove(TopicPartition name) {
        logs.remove(name);
    }

    /** Notes that a recovery begins. Returns false after {@link #stop}, and if {@code log} was removed or replaced. */
    boolean begin(FoundPartition log) {
        if (stopped || logs.get(log.partition()) != log) {
            return false;
        }
        running.put(log.partition(), new ArrayList<>());
        return true;
    }

    /** Notes that a recovery has ended, and runs the steps that waited for it. */
    void end(TopicPartition name) {
        running.remove(name).forEach(Runnable::run);
    }

    /** Runs {@code step} as soon as no recovery of this log is running. */
    void whenIdle(TopicPartition name, Runnable step) {
        List<Runnable> waiting = running.get(name);
        if (waiting == null) {
            step.run();
        } else {
            waiting.add(step);
        }
    }

    /** Lets no more recoveries begin. */
    void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }

    /** The data folders that have unrecovered logs. */
    Set<LogDir> dirs() {
        return logs.values().stream().map(FoundPartition::dir).collect(Collectors.toSet());
    }
}
