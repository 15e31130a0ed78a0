package io.ottla.broker.coordinator.transaction.state;

import io.ottla.storage.Invariant;
import io.ottla.storage.TopicPartition;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/** Builds a changed copy of a {@link Transaction}. Fields that are not set keep their values. */
final class TransactionChange {
    private final Transaction before;
    private final TransactionState state;
    private final long nowMs;
    private ProducerIdAndEpoch producer;
    private short lastProducerEpoch;
    private long nextProducerId;
    private int timeoutMs;
    private SortedSet<TopicPartition> partitions;
    private long startedMs;
    private short clientVersion;

    TransactionChange(Transaction before, TransactionState state, long nowMs) {
        Invariant.check(state.mayFollow(before.state()), "a transaction's state follows a legal predecessor", before);
        this.before = before;
        this.state = state;
        this.nowMs = nowMs;
        this.producer = before.producer();
        this.lastProducerEpoch = before.previous().epoch();
        this.nextProducerId = before.nextProducerId();
        this.timeoutMs = before.timeoutMs();
        this.partitions = before.partitions();
        this.startedMs = before.startedMs();
        this.clientVersion = before.clientVersion();
    }

    /** @param lastEpoch the producer's epoch before {@code next}; -1 if it is unknown */
    TransactionChange producer(ProducerIdAndEpoch next, short lastEpoch) {
        producer = next;
        lastProducerEpoch = lastEpoch;
        return this;
    }

    TransactionChange nextProducerId(long id) {
        nextProducerId = id;
        return this;
    }

    TransactionChange timeoutMs(int timeout) {
        timeoutMs = timeout;
        return this;
    }

    TransactionChange with(Collection<TopicPartition> more) {
        SortedSet<TopicPartition> all = new TreeSet<>(partitions);
        all.addAll(more);
        partitions = all;
        return this;
    }

    TransactionChange withoutPartitions() {
        partitions = Collections.emptySortedSet();
        return this;
    }

    TransactionChange startedMs(long start) {
        startedMs = start;
        return this;
    }

    TransactionChange clientVersion(short version) {
        clientVersion = version;
        return this;
    }

    Transaction done() {
        boolean goesOn = producer.id() == before.producerId() && producer.epoch() >= before.producerEpoch();
        boolean mayGetNewId = before.isEpochExhausted() || before.nextProducerId() != ProducerIdAndEpoch.NO_ID;
        Invariant.check(goesOn || (mayGetNewId && producer.epoch() == 0), "a producer's epoch never falls", before);
        Invariant.check(
                state.isAtRest() || partitions.size() >= before.partitions().size(),
                "a transaction keeps its partitions until it is complete",
                before);
        return new Transaction(
                before.transactionalId(),
                producer,
                new ProducerIdAndEpoch(before.producerId(), lastProducerEpoch),
                nextProducerId,
                timeoutMs,
                state,
                partitions,
                startedMs,
                nowMs,
                clientVersion);
    }
}
