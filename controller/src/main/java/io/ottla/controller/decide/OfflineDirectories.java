package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.BrokerRegistrationChangeRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Builds the records for a broker's failed data folders. The replicas in these folders leave the ISR, and no longer
 * lead. The broker's registration loses the folders.
 */
final class OfflineDirectories {
    private OfflineDirectories() {}

    static List<VersionedRecord> records(BrokerRegistration broker, List<Uuid> offline, DecisionInput input) {
        List<Uuid> failed =
                broker.directories().stream().filter(offline::contains).toList();
        if (failed.isEmpty()) {
            return List.of();
        }
        List<Uuid> left = broker.directories().stream()
                .filter(id -> !offline.contains(id))
                .toList();
        PartitionUpdates updates = new PartitionUpdates(input);
        for (Uuid directory : failed) {
            updates.directoryFails(broker.id(), directory);
        }
        List<VersionedRecord> records = new ArrayList<>(updates.records());
        records.add(new VersionedRecord(
                new BrokerRegistrationChangeRecord()
                        .brokerId(broker.id())
                        .brokerEpoch(broker.epoch())
                        .logDirs(left),
                2));
        // These come last, so that a leader with the new partition epoch also knows of the failure.
        records.addAll(
                new PartitionUpdates(input).endProposalsFor(broker.id(), failed).records());
        return Collections.unmodifiableList(records);
    }
}
