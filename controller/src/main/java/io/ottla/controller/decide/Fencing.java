package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.record.metadata.BrokerRegistrationChangeRecord;
import java.util.ArrayList;
import java.util.List;

/** Builds the records that fence a broker, unfence it, or begin its controlled shutdown. */
final class Fencing {
    private static final byte FENCE = 1;
    private static final byte UNFENCE = -1;
    private static final byte IN_CONTROLLED_SHUTDOWN = 1;

    private Fencing() {}

    /** Lets other brokers lead the broker's partitions where possible, then fences the broker. */
    static List<VersionedRecord> fence(BrokerRegistration broker, DecisionInput input) {
        return fenceAfter(new PartitionUpdates(input).brokerGoes(broker.id()), broker);
    }

    /** Fences the broker after {@code updates}, which take it out of its partitions. */
    static List<VersionedRecord> fenceAfter(PartitionUpdates updates, BrokerRegistration broker) {
        List<VersionedRecord> records = updates.records();
        records.add(new VersionedRecord(change(broker).fenced(FENCE), 0));
        return records;
    }

    /** Fences a broker that may stop now. The record tells that it has not crashed. */
    static List<VersionedRecord> stop(BrokerRegistration broker, DecisionInput input) {
        List<VersionedRecord> records =
                new PartitionUpdates(input).brokerGoes(broker.id()).records();
        records.add(new VersionedRecord(change(broker).fenced(FENCE).inControlledShutdown(IN_CONTROLLED_SHUTDOWN), 1));
        return records;
    }

    /** Unfences the broker, then elects leaders for partitions that have none. */
    static List<VersionedRecord> unfence(BrokerRegistration broker, DecisionInput input) {
        List<VersionedRecord> records = new ArrayList<>();
        records.add(new VersionedRecord(change(broker).fenced(UNFENCE), 0));
        records.addAll(new PartitionUpdates(input).brokerComes(broker.id()).records());
        return records;
    }

    /** Marks the broker as shutting down, then lets other brokers lead its partitions where possible. */
    static List<VersionedRecord> shutDown(BrokerRegistration broker, PartitionUpdates updates) {
        List<VersionedRecord> records = new ArrayList<>();
        if (!broker.inControlledShutdown()) {
            records.add(new VersionedRecord(change(broker).inControlledShutdown(IN_CONTROLLED_SHUTDOWN), 1));
        }
        records.addAll(updates.brokerStops(broker.id()).records());
        return records;
    }

    private static BrokerRegistrationChangeRecord change(BrokerRegistration broker) {
        return new BrokerRegistrationChangeRecord().brokerId(broker.id()).brokerEpoch(broker.epoch());
    }
}
