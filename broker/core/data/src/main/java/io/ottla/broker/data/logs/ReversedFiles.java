package io.ottla.broker.data.logs;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.dirs.PartitionFolder;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.log.CutFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows the partitions of which this broker holds records that a reversal has saved, also after their replicas were
 * removed. A command deletes the files, so they are looked up again while there are any. Owned by the {@link KeeperThread}.
 */
final class ReversedFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ReversedFiles.class);
    private static final long CHECK_MS = 5_000;

    private final LogDirs dirs;
    private final KeeperThread keeper;

    /** One file of each partition. While it exists, no folder has to be listed. */
    private final Map<TopicPartition, Path> samples = new ConcurrentHashMap<>();

    private boolean isCheckDue;

    ReversedFiles(LogDirs dirs, KeeperThread keeper) {
        this.dirs = dirs;
        this.keeper = keeper;
    }

    /** Safe from any thread. */
    List<TopicPartition> partitions() {
        return samples.keySet().stream().sorted().toList();
    }

    /** Finds the files of removed replicas at a start. Those of open logs are {@linkplain #note noted}. */
    void findLeftovers() {
        try {
            search(folder -> folder.state() != PartitionFolder.State.CURRENT).forEach(this::note);
        } catch (IOException unreadable) {
            LOG.debug("Could not look for the files of reversals; trying again", unreadable);
            keeper.later(CHECK_MS, this::findLeftovers);
        }
    }

    void note(TopicPartition partition, Path file) {
        samples.putIfAbsent(partition, file);
        checkLater();
    }

    private void checkLater() {
        if (!isCheckDue && !samples.isEmpty()) {
            isCheckDue = true;
            keeper.later(CHECK_MS, this::check);
        }
    }

    private void check() {
        try {
            Set<TopicPartition> missed = new HashSet<>();
            for (TopicPartition partition : partitions()) {
                if (!dirs.disk().exists(samples.get(partition))) {
                    missed.add(partition);
                }
            }
            if (!missed.isEmpty()) {
                // The folder of a removed log may have a shortened name, so all of those are searched.
                Map<TopicPartition, Path> found = search(folder ->
                        folder.state() != PartitionFolder.State.CURRENT || missed.contains(folder.partition()));
                samples.putAll(found);
                missed.removeAll(found.keySet());
                missed.forEach(samples::remove);
            }
        } catch (IOException unreadable) {
            LOG.debug("Could not check the files of reversals; trying again", unreadable);
        }
        isCheckDue = false;
        checkLater();
    }

    private Map<TopicPartition, Path> search(Predicate<PartitionFolder> isWanted) throws IOException {
        Map<TopicPartition, Path> found = new HashMap<>();
        for (LogDir dir : dirs.online()) {
            for (String name : dirs.disk().list(dir.path())) {
                Optional<PartitionFolder> folder = PartitionFolder.parse(name).filter(isWanted);
                if (folder.isPresent()) {
                    sampleIn(dir.path().resolve(name))
                            .ifPresent(file -> found.put(folder.get().partition(), file));
                }
            }
        }
        return found;
    }

    private Optional<Path> sampleIn(Path folder) throws IOException {
        try {
            return dirs.disk().stat(folder).kind() == Disk.Kind.FILE
                    ? Optional.empty()
                    : dirs.disk().list(folder).stream()
                            .filter(CutFile::isOfReversal)
                            .findFirst()
                            .map(folder::resolve);
        } catch (NoPermissionException foreign) {
            // One folder of another user must not hide the others.
            return Optional.empty();
        }
    }
}
