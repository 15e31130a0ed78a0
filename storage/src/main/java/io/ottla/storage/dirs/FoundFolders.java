package io.ottla.storage.dirs;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.FailedSyncMark;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.disk.ReadOnlyDiskException;
import io.ottla.storage.disk.RefusalReason;
import io.ottla.storage.journal.JournalFolder;
import io.ottla.storage.journal.JournalReplay;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data folders at a start, locked and checked. {@link #open} formats the empty folders, and takes all into use.
 * Belongs to one thread.
 */
public final class FoundFolders implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FoundFolders.class);
    static final String LOCK = ".lock";

    private final Disk disk;
    private final OpenRequest request;
    private final List<AutoCloseable> locks = new ArrayList<>();
    /** The usable folders. Empty ones have no properties yet. */
    private final Map<Path, Optional<MetaProperties>> folders = new LinkedHashMap<>();
    /** The folders whose formatting was interrupted. */
    private final Set<Path> unfinished = new TreeSet<>();
    /** The faults of the folders' {@code meta.properties}. */
    private final Map<Path, String> defects = new LinkedHashMap<>();
    /** The reasons why folders cannot be used. */
    private final Map<Path, String> refusals = new TreeMap<>();
    /** The unusable folders that were logged. */
    private final Set<Path> logged = new TreeSet<>();
    /** The reasons why the node cannot start. They are collected, so that one refusal names them all. */
    private final Set<String> findings = new LinkedHashSet<>();

    private String clusterId;

    private FoundFolders(Disk disk, OpenRequest request) {
        this.disk = disk;
        this.request = request;
    }

    /**
     * Locks and checks the folders. A folder on a failed disk is left out.
     *
     * @throws DataFolderException when a folder is in use, belongs to another cluster or node, or has lost its properties.
     *     Also when the metadata log's folder cannot be used, or when no folder can be used
     */
    public static FoundFolders find(Disk disk, OpenRequest request) throws DataFolderException {
        FoundFolders found = new FoundFolders(disk, request);
        try {
            found.checkAll();
            return found;
        } catch (DataFolderException | RuntimeException unusable) {
            found.close();
            throw unusable;
        }
    }

    /** Tells if a folder is missing or has no {@link BrokerData} yet. Changes nothing. */
    public static boolean isEmpty(Disk disk, Path path) throws IOException {
        return !disk.exists(path)
                || (BrokerData.namesIn(disk, path).isEmpty()
                        && BrokerData.logDirIn(disk, path).isEmpty());
    }

    private void checkAll() throws DataFolderException {
        Set<Path> paths = new LinkedHashSet<>();
        for (Path path : request.paths()) {
            if (!paths.add(path)) {
                findings.add("log.dirs names " + path + " twice");
            }
        }
        paths.add(request.metadataPath());
        for (Path path : paths) {
            lockAndCheck(path);
        }
        clusterId = new OwnerCheck(request, formatted(), findings).run(defects).orElse(request.newClusterId());
        checkEnough();
    }

    private void lockAndCheck(Path path) {
        try {
            if (disk.exists(path)) {
                // Checked before a lock file is created, so that a folder with unknown data stays unchanged.
                readProperties(path);
            }
            if (!findings.isEmpty() && !disk.exists(path.resolve(MetaProperties.FILE_NAME))) {
                // The start is refused anyway, and leaves no new folder behind.
                return;
            }
            make(path);
            lock(path);
            // Checked again, since another broker may have formatted the folder before this one got the lock.
            Optional<MetaProperties> found = readProperties(path);
            if (!defects.containsKey(path)) {
                folders.put(path, found);
            }
        } catch (IOException refused) {
            refuse(path, refused);
        } catch (DataFolderException foreign) {
            findings.add(foreign.getMessage());
        }
    }

    private void throwFindings() throws DataFolderException {
        if (!findings.isEmpty()) {
            throw new DataFolderException(String.join(". ", findings));
        }
    }

    private void refuse(Path path, IOException refused) {
        refusals.put(path, RefusalReason.of(refused) + "; " + remedy(refused) + lastResort(path));
    }

    private String lastResort(Path path) {
        return hasJournal(path)
                ? "see docs/recovery.md#the-journal-cannot-be-applied. Keep the directory: its journal may have the"
                        + " only copy of acknowledged records"
                : "choose another directory";
    }

    private boolean hasJournal(Path path) {
        try {
            return new JournalFolder(disk, path).exists();
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static String remedy(IOException refused) {
        return switch (refused) {
            case NoPermissionException permission ->
                "change the owner of the directory and its content to the broker's user, or ";
            case ReadOnlyDiskException readOnly -> "mount it for writing, or ";
            case DiskFullException full -> "free some space, or ";
            default -> "";
        };
    }

    private Optional<MetaProperties> readProperties(Path path) throws IOException, DataFolderException {
        Path file = path.resolve(MetaProperties.FILE_NAME);
        defects.remove(path);
        unfinished.remove(path);
        Optional<ByteBuffer> content = AtomicFile.readOrFail(disk, file);
        if (content.isEmpty()) {
            List<String> data = BrokerData.namesIn(disk, path);
            if (UnfinishedFormat.isAllOf(disk, path, data)) {
                unfinished.add(path);
            } else if (!data.isEmpty()) {
                defects.put(path, "is missing, and the directory is not empty: it holds " + data.getFirst());
            } else {
                refuseParent(path);
            }
            return Optional.empty();
        }
        try {
            return Optional.of(MetaProperties.decode(content.get()));
        } catch (MetaProperties.ZooKeeperModeException old) {
            throw new DataFolderException(file + " " + old.getMessage(), old);
        } catch (IOException malformed) {
            defects.put(path, malformed.getMessage());
            return Optional.empty();
        }
    }

    private void refuseParent(Path path) throws IOException, DataFolderException {
        Optional<Path> inner = BrokerData.logDirIn(disk, path);
        if (inner.isPresent()) {
            throw new DataFolderException("The log directory " + path + " is not formatted, but it holds another log"
                    + " directory. Write " + inner.get() + " in log.dirs to use that one, or choose another directory");
        }
    }

    /** Creates a missing folder and its missing parents, durably. */
    private void make(Path path) throws IOException {
        Path folder = path.toAbsolutePath();
        List<Path> parents = new ArrayList<>();
        while (!disk.exists(folder) && folder.getParent() != null) {
            folder = folder.getParent();
            parents.add(folder);
        }
        disk.createPrivateFolders(path);
        for (Path parent : parents) {
            disk.forceDirectory(parent);
        }
    }

    private void lock(Path path) throws IOException, DataFolderException {
        Optional<AutoCloseable> lock = disk.lock(path.resolve(LOCK));
        if (lock.isEmpty()) {
            throw new DataFolderException("The log directory " + path
                    + " is in use by another broker; stop that one, or choose another directory");
        }
        locks.add(lock.get());
    }

    /** Closes the usable folders to other users. An operator or an older release may have left them open. */
    public void closeToOthers() throws IOException {
        for (Path path : folders.keySet()) {
            disk.closeToOthers(path);
        }
    }

    /** The folders that belong to a cluster already. */
    public Map<Path, MetaProperties> formatted() {
        Map<Path, MetaProperties> formatted = new LinkedHashMap<>();
        folders.forEach((path, found) -> found.ifPresent(properties -> formatted.put(path, properties)));
        return formatted;
    }

    /** Logs the unusable folders. Throws if the broker cannot start without them, or for an earlier finding. */
    private void checkEnough() throws DataFolderException {
        if (request.paths().stream().allMatch(refusals::containsKey)) {
            if (request.paths().size() > 1) {
                findings.add("None of the log directories can be used");
            }
            addRefusals("");
        } else if (refusals.containsKey(request.metadataPath())) {
            addRefusals(", which is for the metadata log,");
        }
        throwFindings();
        refusals.forEach((path, reason) -> {
            if (logged.add(path)) {
                LOG.error("The log directory {} is offline: {}", path, reason);
            }
        });
    }

    /** @param metadataRemark follows the name of the metadata log's folder */
    private void addRefusals(String metadataRemark) {
        for (Map.Entry<Path, String> refusal : refusals.entrySet()) {
            String remark = refusal.getKey().equals(request.metadataPath()) ? metadataRemark : "";
            findings.add("The log directory " + refusal.getKey() + remark + " cannot be used: " + refusal.getValue());
        }
    }

    /**
     * The folders that belong to no cluster yet: empty ones, and those with an {@link UnfinishedFormat}.
     *
     * @throws DataFolderException when any of the configured folders cannot be used
     */
    public List<Path> unformatted() throws DataFolderException {
        addRefusals("");
        throwFindings();
        return folders.keySet().stream()
                .filter(path -> folders.get(path).isEmpty())
                .toList();
    }

    /** True if the folder is usable, and belongs to no cluster yet. */
    boolean isUnformatted(Path path) {
        return folders.containsKey(path) && folders.get(path).isEmpty();
    }

    // Reading the content of the folders.

    /**
     * The broker epochs that clean stops left in the folders, by the path of the {@link CleanShutdownMarker}. Empty
     * folders are left out.
     */
    public Map<Path, Long> cleanStopEpochs() {
        Map<Path, Long> epochs = new TreeMap<>();
        for (Path path : formatted().keySet()) {
            try {
                CleanShutdownMarker.read(disk, path)
                        .ifPresent(marker -> marker.brokerEpoch()
                                .ifPresent(epoch -> epochs.put(path.resolve(CleanShutdownMarker.FILE_NAME), epoch)));
            } catch (IOException refused) {
                LOG.warn("Could not read if the last broker stopped cleanly in {}: {}", path, refused.getMessage());
            }
        }
        return epochs;
    }

    /** Maps the folder of each log to the log's topic id. Logs without an id are left out. */
    public Map<Path, Uuid> topicIds() {
        Map<Path, Uuid> ids = new TreeMap<>();
        for (Path path : folders.keySet()) {
            try {
                for (String name : disk.list(path)) {
                    if (PartitionFolder.State.CURRENT.isOf(name)) {
                        Path log = path.resolve(name);
                        PartitionMetadata.read(disk, log).ifPresent(id -> ids.put(log, id));
                    }
                }
            } catch (IOException refused) {
                LOG.warn("Could not read the topic ids of the logs in {}: {}", path, refused.getMessage());
            }
        }
        return ids;
    }

    // Taking the folders into use.

    /**
     * Formats the empty folders and removes the markers of clean stops. The result takes over the locks.
     *
     * @throws DataFolderException when the disk refuses the metadata log's folder, or all folders. Also when an earlier
     *     formatting was interrupted
     */
    public LogDirs open() throws DataFolderException {
        for (Path path : unfinished) {
            findings.add(path.resolve(MetaProperties.FILE_NAME)
                    + " is missing, since the formatting of the directory was interrupted. Run 'ottla format' again, or"
                    + " delete the content of the directory");
        }
        throwFindings();
        // The metadata log's folder comes first. If it is unusable, the start fails, and the other folders keep their
        // markers.
        Optional<LogDir> metadataDir = take(request.metadataPath());
        checkEnough();
        Map<Path, LogDir> usable = new LinkedHashMap<>();
        usable.put(request.metadataPath(), metadataDir.orElseThrow());
        for (Path path : folders.keySet()) {
            if (!path.equals(request.metadataPath())) {
                if (metadataDir.get().hadFailedSync()) {
                    // That has ended the node before it could learn if this folder, maybe on the same storage, failed
                    // too.
                    FailedSyncMark.set(disk, path);
                }
                take(path).ifPresent(dir -> usable.put(path, dir));
            }
        }
        checkEnough();
        List<LogDir> online = request.paths().stream()
                .filter(usable::containsKey)
                .map(usable::get)
                .toList();
        LogDirs dirs =
                new LogDirs(disk, clusterId, request, usable.get(request.metadataPath()), online, List.copyOf(locks));
        locks.clear();
        return dirs;
    }

    /** Formats a folder, if it is empty, applies its journal, and removes the marker of the last stop. */
    private Optional<LogDir> take(Path path) {
        Optional<MetaProperties> found = folders.get(path);
        try {
            JournalReplay.apply(disk, path);
            if (found.isEmpty()) {
                // Removes the marker before the folder gets its properties. If a kill left both, the next start would
                // conclude from the marker that the metadata log was lost.
                CleanShutdownMarker.take(disk, path);
            }
            Uuid id = found.flatMap(MetaProperties::directoryId).orElseGet(request.ids());
            if (found.flatMap(MetaProperties::directoryId).isEmpty()) {
                MetaProperties properties = new MetaProperties(clusterId, request.nodeId(), id);
                AtomicFile.replace(disk, path.resolve(MetaProperties.FILE_NAME), properties.encode());
            }
            if (found.isEmpty()) {
                LOG.info("Formatted the log directory {} for node {} of cluster {}", path, request.nodeId(), clusterId);
            }
            return Optional.of(new LogDir(disk, path, id, CleanShutdownMarker.take(disk, path), request.reserve()));
        } catch (IOException refused) {
            refuse(path, refused);
            return Optional.empty();
        }
    }

    /** Releases the locks, unless {@link #open} has passed them on. */
    @Override
    public void close() {
        release(locks);
        locks.clear();
    }

    static void release(List<AutoCloseable> locks) {
        for (AutoCloseable lock : locks) {
            try {
                lock.close();
            } catch (Exception failure) {
                LOG.warn("Could not release the lock of a log directory: {}", failure.getMessage());
            }
        }
    }
}
