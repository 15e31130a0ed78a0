package io.ottla.broker.api.produce;

import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.producer.ExpiredProducers;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.io.Uuid;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Keeps the batches of an idempotent producer from overtaking an earlier one. A partition accepts any sequence from a
 * producer that it does not know, and would then refuse the earlier batch for good (KAFKA-15591). Owned by a shard.
 *
 * <p>A batch is refused only if the one before it is missing. Either this broker has refused that one with a retriable
 * error, or it has just been elected and never had it. The earlier batch may then wait for an answer of the former
 * leader. One refusal is enough there, since clients retry their oldest open batch first.
 *
 * <p>A demand for sequence 0 would be fatal for the producers of librdkafka, which go on with their sequence in a
 * topic that was created anew.
 */
final class RetryOrder {
    /** The default of {@code delivery.timeout.ms}. By then, the producer has given the batch up. */
    private static final long MEMORY_MS = 120_000;

    /**
     * kafkajs sends up to version 7. After the refusal of one batch, it gives the sequences of the request's accepted
     * batches to other records, which are then dropped as duplicates. So a mere suspicion must not refuse its batches.
     */
    private static final int FIRST_VERSION_WITH_SAFE_RETRY = 8;

    private static final int REFUSALS_MAX = 10_000;
    private static final long REVIEW_EVERY_MS = 1_000;

    private static final Admission.Refused OVERTAKES = new Admission.Refused(
            ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, "an earlier batch of the producer has to be sent again", List.of());
    private static final Admission.Refused MAY_OVERTAKE = new Admission.Refused(
            ErrorCode.NOT_LEADER_OR_FOLLOWER, "the new leader lacks the producer's earlier batches", List.of());

    private final PartitionTable table;
    private final ClusterViews views;

    /** The earliest refused batch of each writer, the oldest refusal first. */
    private final LinkedHashMap<Writer, Refusal> refusals = new LinkedHashMap<>();

    private boolean isReviewDue;

    /**
     * A producer on a partition.
     *
     * @param unknownTopic the topic's name while the broker does not know its id; otherwise null
     */
    record Writer(Uuid topicId, String unknownTopic, int partition, long producerId) {
        static Writer byId(Uuid topicId, int partition, long producerId) {
            return new Writer(topicId, null, partition, producerId);
        }

        static Writer byName(String topic, int partition, long producerId) {
            return new Writer(Uuid.ZERO, topic, partition, producerId);
        }
    }

    /** A batch for a partition that the broker does not know yet. */
    record Early(Writer writer, BatchSequence sequence) {}

    private record Refusal(BatchSequence sequence, long steadyMs) {}

    RetryOrder(PartitionTable table, ClusterViews views) {
        this.table = table;
        this.views = views;
    }

    void refused(IncomingBatch batch, ShardTurn turn) {
        refused(writerOf(batch), batch.sequence(), turn);
    }

    void refused(Writer writer, BatchSequence sequence, ShardTurn turn) {
        keep(writer, new Refusal(sequence, turn.steadyMs()));
        reviewLater(turn);
    }

    /** Refuses a batch that must wait for the retry of an earlier one. Any other batch of its producer ends that wait. */
    Admission admit(Partition partition, IncomingBatch batch, ShardTurn turn) {
        if (batch.sequence() == null) {
            return batch.admission();
        }
        boolean mayOvertake = partition.wasElectedAfter(turn.steadyMs() - MEMORY_MS)
                && leavesGap(partition, batch)
                && retryHelps(batch);
        if (refusals.isEmpty() && !mayOvertake) {
            return batch.admission();
        }
        Writer writer = writerOf(batch);
        giveId(Writer.byName(batch.partition().topic(), writer.partition(), writer.producerId()), batch.topicId());
        Refusal earliest = refusals.get(writer);
        if (earliest != null && earliest.sequence().precedes(batch.sequence()) && !knows(partition, writer)) {
            return OVERTAKES;
        }
        refusals.remove(writer);
        // A full memory may have lost this producer's refusal. Each of its retries would then be refused too.
        return earliest == null && mayOvertake && refusals.size() < REFUSALS_MAX ? MAY_OVERTAKE : batch.admission();
    }

    /** True for a batch of an unknown producer that neither begins a sequence nor continues an expired one. */
    private static boolean leavesGap(Partition partition, IncomingBatch batch) {
        BatchSequence sequence = batch.sequence();
        ExpiredProducers expired = partition.log().producers().expired();
        return sequence.first() > 0
                && !knows(partition, writerOf(batch))
                && !expired.mayContinue(sequence.producerId(), sequence.epoch(), sequence.first());
    }

    /** A transaction whose batches change places is aborted. */
    private static boolean retryHelps(IncomingBatch batch) {
        return batch.transaction() == null && batch.apiVersion() >= FIRST_VERSION_WITH_SAFE_RETRY;
    }

    private static Writer writerOf(IncomingBatch batch) {
        return Writer.byId(
                batch.topicId(), batch.partition().partition(), batch.sequence().producerId());
    }

    private static boolean knows(Partition partition, Writer writer) {
        return partition != null
                && !partition.settings().isBeingRestored()
                && partition.log().producers().knowsSequenceOf(writer.producerId());
    }

    private void keep(Writer writer, Refusal refusal) {
        Refusal known = refusals.get(writer);
        if (known == null || !known.sequence().precedes(refusal.sequence())) {
            refusals.putLast(writer, refusal);
        }
        if (refusals.size() > REFUSALS_MAX) {
            refusals.pollFirstEntry();
        }
    }

    private void giveId(Writer byName, Uuid topicId) {
        Refusal refusal = refusals.remove(byName);
        if (refusal != null) {
            keep(Writer.byId(topicId, byName.partition(), byName.producerId()), refusal);
        }
    }

    private void reviewLater(ShardTurn turn) {
        if (!isReviewDue && !refusals.isEmpty()) {
            isReviewDue = true;
            turn.timers().at(turn.nowMs() + REVIEW_EVERY_MS, nowMs -> {
                isReviewDue = false;
                review(turn.steadyMs());
                reviewLater(turn);
            });
        }
    }

    /**
     * The retry may have gone to another leader. Its refusal must then hold up nothing later: neither in another topic of
     * the same name, nor after the producer has expired from this replica.
     */
    private void review(long steadyMs) {
        refusals.values().removeIf(refusal -> steadyMs - refusal.steadyMs() >= MEMORY_MS);
        TopicsImage topics = views.current().image().topics();
        for (Writer writer : List.copyOf(refusals.keySet())) {
            boolean isByName = writer.unknownTopic() != null;
            TopicImage topic = isByName ? topics.topic(writer.unknownTopic()) : topics.topic(writer.topicId());
            if (topic == null) {
                continue;
            }
            if (isByName) {
                giveId(writer, topic.id());
            } else if (knows(table.online(new TopicPartition(topic.name(), writer.partition())), writer)) {
                refusals.remove(writer);
            }
        }
    }
}
