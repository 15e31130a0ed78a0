package io.ottla.broker.data.logs;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.storage.dirs.CacheWitness;
import io.ottla.storage.dirs.FolderLedger;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.recovery.ExpectedLog.Evidence;
import java.util.Optional;

/** The way in which the broker's last registered run has left a data folder, as far as a start can tell. */
enum LastRun {
    STOPPED(LogTrust.SURE, "was closed cleanly"),
    KILLED(LogTrust.SURE, "was not closed, but the kernel has kept all writes"),
    CRASHED(LogTrust.UNSURE, "may have lost unflushed records, as after a power failure or a restore"),
    OFFLINE(LogTrust.UNSURE, "was offline"),
    FOREIGN(LogTrust.UNSURE, "was last used by Kafka or an earlier release"),
    UNKNOWN(LogTrust.UNSURE, "has no ledger"),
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
            return UNKNOWN;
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

    Evidence evidenceFor(FoundPartition log) {
        boolean hasStart = log.dir().cleanShutdown() && log.hasStoredStart();
        return switch (this) {
            case STOPPED, KILLED, CRASHED -> Evidence.SEGMENT_LIST;
            case OFFLINE, UNKNOWN, OUTDATED ->
                hasStart ? Evidence.STORED_START_AND_FIRST_SEGMENT : Evidence.FIRST_SEGMENT;
            case FOREIGN -> hasStart ? Evidence.STORED_START : Evidence.NONE;
        };
    }
}
