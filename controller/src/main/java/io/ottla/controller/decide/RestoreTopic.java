package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ProducerIdsRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Controller command: creates a topic that another cluster had, under the rules of {@link CreateTopics}.
 *
 * @param validateOnly checks the request and writes nothing
 */
public record RestoreTopic(CreateTopics.NewTopic topic, Origin origin, boolean validateOnly)
        implements Mutation<List<CreateTopics.Outcome>> {

    /** Half of all producer ids stay free, whatever a restore asks for. */
    public static final long PRODUCER_ID_MAX = Long.MAX_VALUE / 2;

    /** The keys of summaries in a bucket have room for nine digits. */
    static final int LEADER_EPOCH_MAX = 999_000_000;

    /** A topic may have grown beyond the limit of {@link CreateTopics}. With three replicas, this many fit into a batch. */
    static final int PARTITIONS_MAX = 50_000;

    private static final int NO_BROKER = -1;

    /**
     * The identity with which a topic begins.
     *
     * @param leaderEpoch the first epoch of each partition
     * @param nextProducerId the cluster's next block of producer ids begins here or later
     */
    public record Origin(Uuid id, int leaderEpoch, long nextProducerId) {}

    @Override
    public Decision<List<CreateTopics.Outcome>> decide(DecisionInput input, Allowance allowance) {
        if (origin.id().mostSignificantBits() == 0
                || origin.leaderEpoch() < 0
                || origin.leaderEpoch() > LEADER_EPOCH_MAX
                || origin.nextProducerId() > PRODUCER_ID_MAX) {
            return Decision.reject(
                    ErrorCode.INVALID_REQUEST, "The topic id, leader epoch or producer id is out of range.");
        }
        if (input.image().topics().topic(origin.id()) != null) {
            return Decision.reject(ErrorCode.TOPIC_ALREADY_EXISTS, "A topic with the id " + origin.id() + " exists.");
        }
        if (Math.max(topic.partitions(), topic.assignments().size()) > PARTITIONS_MAX) {
            return Decision.reject(
                    ErrorCode.POLICY_VIOLATION,
                    "A topic from another cluster may have up to " + PARTITIONS_MAX + " partitions.");
        }
        List<VersionedRecord> records = new ArrayList<>();
        CreateTopics.Outcome outcome = CreateTopics.create(
                topic, Optional.of(origin), new CreateTopics.Taken(input), input, allowance, records);
        if (outcome instanceof CreateTopics.Failed failed && lacksBrokersForNow(failed, input)) {
            return Decision.reject(ErrorCode.NOT_ENOUGH_REPLICAS, "Too many brokers are stopping or down.");
        }
        if (outcome instanceof CreateTopics.Created
                && origin.nextProducerId() > input.image().nextProducerId()) {
            var skipped = new ProducerIdsRecord()
                    .brokerId(NO_BROKER)
                    .brokerEpoch(NO_BROKER)
                    .nextProducerId(origin.nextProducerId());
            records.add(new VersionedRecord(skipped, 0));
        }
        return Decision.ifRoomForWholeTopics(records, List.of(outcome), validateOnly, input);
    }

    /** After INVALID_REPLICATION_FACTOR, a restore settles for fewer replicas. A restart of brokers must not cause that. */
    private boolean lacksBrokersForNow(CreateTopics.Failed failed, DecisionInput input) {
        long brokers = input.image().nodes().allBrokers().stream()
                .filter(BrokerRegistration::hasUncordonedDirectory)
                .count();
        return failed.error().code() == ErrorCode.INVALID_REPLICATION_FACTOR
                && topic.replicationFactor() > 0
                && topic.replicationFactor() <= brokers;
    }
}
