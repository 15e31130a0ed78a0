package io.ottla.broker.data.logs;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.storage.dirs.CacheWitness;
import io.ottla.storage.dirs.FolderLedger;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** The way in which the broker's last registered run has left a data folder, as far as a start can tell. */
enum LastRun {
    STOPPED(LogTrust.SURE, "was closed cleanly"),
    KILLED(LogTrust.SURE, "was not closed, but the kernel has kept all writes"),
    CRASHED(LogTrust.UNSURE, "may have lost unflushed records, as after a power failure or a restore"),
    OFFLINE(LogTrust.UNSURE, "was offline"),
    FOREIGN(LogTrust.UNSURE, "was last used by Kafka or an earlier release"),
    UNKNOWN(LogTrust.UNSURE, "has no ledger"),
    KILLED_WITHOUT_LEDGER(LogTrust.UNSURE, "has no ledger, but the kernel has kept all writes"),
    OUTDATED(LogTrust.SHORT, "is older than the broker's last run, as after a restore from a backup");

    private final LogTrust trust;
    private final String description;

    LastRun(LogTrust trust, String description) {
        this.trust = trust;
        this.description = description;
    }

    /** @param registered this broker in the cluster's current metadata; null if it is not registered */
    static LastRun in(Disk disk, LogDir dir, Optional<FolderLedger> ledger, BrokerRegistration registered) {
        if (registered == null) {
            return UNKNOWN;
        }
        boolean wasOffline =
                !registered.directories().isEmpty() && !registered.directories().contains(dir.id());
        if (ledger.isPresent() && ledger.get().knows(registered.incarnationId())) {
            if (ledger.get().isClosed()) {
                return STOPPED;
            }
            if (dir.cleanShutdown()) {
                // The marker is a hidden file. It stays when the other files are replaced by a backup.
                return OUTDATED;
            }
            return !wasOffline && CacheWitness.holds(disk, dir) ? KILLED : CRASHED;
        }
        if (!registered.heals()) {
            return FOREIGN;
        }
        if (ledger.isEmpty()) {
            return !wasOffline && CacheWitness.holds(disk, dir) ? KILLED_WITHOUT_LEDGER : UNKNOWN;
        }
        return wasOffline ? OFFLINE : OUTDATED;
    }

    /** The best mark that a log in the folder can get. */
    LogTrust trust() {
        return trust;
    }

    /** Continues a sentence that begins with the folder. */
    String description() {
        return description;
    }

    /** True if the folder's marker of a clean stop can be believed. */
    boolean allowsCleanStop() {
        return this == STOPPED || this == FOREIGN;
    }

    /**
     * What a recovery of this log can rely on. A folder that has missed a run, or lacks its ledger, still has the lists
     * that fit its own segments. If Kafka has used it in between, the lists cost needless repairs.
     */
    Set<Kept> keptOf(FoundPartition log, BrokerRegistration registered) {
        Set<Kept> kept = EnumSet.noneOf(Kept.class);
        if (registered != null && this != FOREIGN) {
            kept.add(Kept.SEGMENT_LIST);
        }
        if (log.hasStoredStart() && (log.dir().cleanShutdown() || kept.contains(Kept.SEGMENT_LIST))) {
            kept.add(Kept.LOG_START);
        }
        if ((this == STOPPED || this == KILLED || this == CRASHED) && registered.marksCompactions()) {
            kept.add(Kept.COMPACTION_MARKS);
        }
        if (this == KILLED || this == KILLED_WITHOUT_LEDGER) {
            kept.add(Kept.ALL_WRITES);
        }
        return kept;
    }
}
