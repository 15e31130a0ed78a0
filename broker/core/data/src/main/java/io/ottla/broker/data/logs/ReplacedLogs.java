package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.dirs.FoundPartition;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.log.StorageFailure;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the former log of a replica that was moved away and back while its log directory was offline. The next start
 * finds two logs of the partition, and renames the former one. In doubt, the start fails, and the operator chooses.
 */
final class ReplacedLogs {
    private static final Logger LOG = LoggerFactory.getLogger(ReplacedLogs.class);

    private ReplacedLogs() {}

    /**
     * True if the metadata assigns the directory of {@code log}, and another broker has the committed records.
     *
     * <p>Brokers that all ran without a directory meet both conditions with new, empty logs. So {@code log} must also
     * have reached the other's high watermark, unless a reassignment is still filling it.
     */
    static boolean replaces(FoundPartition log, FoundPartition other, ClusterView view) {
        int self = view.nodeId();
        PartitionRegistration partition = view.image()
                .topics()
                .partition(log.partition().topic(), log.partition().partition());
        boolean hasOtherCopy = !partition.isr().without(self).isEmpty()
                || !partition.elr().without(self).isEmpty();
        return partition.directoryOf(self).equals(log.dir().id())
                && hasOtherCopy
                && (partition.addingReplicas().contains(self) || log.highWatermark() >= other.highWatermark());
    }

    /** @throws IllegalStateException when the former log would keep its name in a log directory that stays in use */
    static void setAside(FoundPartition former, LogDirs dirs, Consumer<StorageFailure> failed) {
        try {
            Path stray = dirs.setAside(former, dirs.newId());
            LOG.warn(
                    "Found two logs of {}. The broker uses the one in the log directory that the cluster's metadata"
                            + " assigns, and keeps the other as {}. If the partition lacks no records, delete that by"
                            + " 'ottla repair discard'",
                    former.partition(),
                    stray);
        } catch (StorageFailure failure) {
            if (!failure.concernsLogDir()) {
                // The ledger of this run would vouch for the former log, if the other one were lost.
                throw new IllegalStateException(
                        "Found two logs of " + former.partition() + ", and could not rename the former one: "
                                + failure.getMessage(),
                        failure);
            }
            failed.accept(failure);
        }
    }
}
