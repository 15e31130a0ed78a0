package io.ottla.controller.decide.partition;

import io.ottla.controller.decide.AllocateProducerIds;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.election.Ballot;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.ProducerIdsRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Controller command, the first after most controllers have lost their folders. The surviving log may lack the last
 * decisions, while brokers and clients have acted on them. So producer ids and the partitions' epochs skip far ahead.
 * An id that is given out twice would make new records look like duplicates, and clients ignore a leader whose epoch
 * is older than one that they know.
 *
 * <p>The leaders, in-sync replicas and notes about absent logs may be outdated, too. So they are dropped wherever the
 * logs can be compared, and {@link ElectByLogs} finds the replica with all records.
 */
public record SkipLostDecisions() implements Command<SkipLostDecisions.Done> {
    private static final long SKIPPED_PRODUCER_IDS = 1_000_000_000;
    private static final int SKIPPED_GAPS = 10_000;
    private static final int SKIPPED_EPOCHS = 10_000;
    private static final int NO_BROKER = -1;

    /** The numbers are skipped. */
    public record Done() {}

    @Override
    public Decision<Done> decide(DecisionInput input) {
        ClusterImage image = input.image();
        List<VersionedRecord> records = new ArrayList<>();
        long gaps = SKIPPED_GAPS * AllocateProducerIds.gapMax(image.nextProducerId());
        ProducerIdsRecord ids = new ProducerIdsRecord()
                .brokerId(NO_BROKER)
                .brokerEpoch(NO_BROKER)
                .nextProducerId(image.nextProducerId() + SKIPPED_PRODUCER_IDS + gaps);
        records.add(new VersionedRecord(ids, 0));
        for (TopicImage topic : image.topics().all()) {
            topic.partitions().forEach((id, partition) -> {
                PartitionRecord record = partition
                        .toRecord(topic.id(), id, input.version())
                        .leaderEpoch(partition.leaderEpoch() + SKIPPED_EPOCHS)
                        .partitionEpoch(partition.partitionEpoch() + SKIPPED_EPOCHS);
                // Without eligible leader replicas, the ISR must never be empty.
                if (image.features().hasEligibleLeaderReplicas() && Ballot.isPossible(partition, image.nodes())) {
                    record.leader(PartitionRegistration.NO_LEADER)
                            .isr(List.of())
                            .eligibleLeaderReplicas(null)
                            .lastKnownElr(null)
                            .unknownTaggedFields(List.of());
                }
                records.add(new VersionedRecord(record, input.version().partitionRecordVersion()));
            });
        }
        return Decision.of(records, new Done());
    }
}
