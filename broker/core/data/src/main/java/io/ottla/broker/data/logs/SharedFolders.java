package io.ottla.broker.data.logs;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDirs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps two logs out of one folder where file names ignore case. The controller refuses such topics, but they may be
 * older than this broker, or follow each other closely. The second log waits until the first is deleted. Owned by the
 * {@link KeeperThread}.
 */
final class SharedFolders {
    private static final Logger LOG = LoggerFactory.getLogger(SharedFolders.class);

    private final LogDirs dirs;
    private final Predicate<TopicPartition> isDeleting;
    private final Map<TopicPartition, Waiting> waiting = new ConcurrentSkipListMap<>();

    /** @param isBlocked false if the holder of the folder is being deleted */
    private record Waiting(TopicPartition holder, boolean isBlocked, Runnable open) {}

    SharedFolders(LogDirs dirs, Predicate<TopicPartition> isDeleting) {
        this.dirs = dirs;
        this.isDeleting = isDeleting;
    }

    /** Returns true if the folder of a new log belongs to another one. Then {@code open} runs once that is gone. */
    boolean postpones(TopicPartition name, Runnable open) {
        Optional<TopicPartition> holder = dirs.holderOfFolder(name);
        holder.ifPresent(other -> waiting.put(name, new Waiting(other, !isDeleting.test(other), open)));
        if (isBlocked(name)) {
            LOG.error(
                    "Did not create a log for {}: file names ignore case here, so its directory is that of {}. Delete"
                            + " one of the topics, or move one of the replicas to another broker",
                    name,
                    holder.orElseThrow());
        }
        return holder.isPresent();
    }

    boolean isBlocked(TopicPartition name) {
        Waiting known = waiting.get(name);
        return known != null && known.isBlocked();
    }

    /** Notes that a log is no longer on this broker. */
    void deleted(TopicPartition name) {
        waiting.remove(name);
        for (Map.Entry<TopicPartition, Waiting> entry : List.copyOf(waiting.entrySet())) {
            if (entry.getValue().holder().equals(name)) {
                waiting.remove(entry.getKey());
                entry.getValue().open().run();
            }
        }
    }

    /** The replicas that have no log for this reason. Any thread may call this. */
    List<TopicPartition> blocked() {
        return waiting.keySet().stream().filter(this::isBlocked).toList();
    }
}
