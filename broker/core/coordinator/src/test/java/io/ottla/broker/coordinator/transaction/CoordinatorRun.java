package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.CoordinatorRecord;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.broker.coordinator.transaction.state.TransactionRecords;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.broker.coordinator.transaction.state.TransactionVersion;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * For tests: runs a transaction coordinator in virtual time, with timers and an encoded log to restart from. Decisions
 * are committed at once. Effects, such as requests for markers, are only collected: the test answers them.
 */
final class CoordinatorRun {
    static final int TIMEOUT_MAX_MS = 900_000;
    static final int ID_EXPIRATION_MS = 7 * 24 * 60 * 60 * 1000;
    /** The defaults of a broker. */
    static final TransactionSettings SETTINGS =
            new TransactionSettings(TIMEOUT_MAX_MS, ID_EXPIRATION_MS, 10_000, 3_600_000, 100, 100, 30_000);

    static final String ID = "transfer";
    static final int TIMEOUT_MS = 60_000;
    static final TopicPartition P0 = new TopicPartition("accounts", 0);
    static final TopicPartition P1 = new TopicPartition("accounts", 1);
    /** The version of clients that keep their producer epoch after a transaction. */
    static final short OLD = TransactionVersion.KEEPING_EPOCH;
    /** The version of clients that get another producer epoch for each transaction (KIP-890). */
    static final short NEW = TransactionVersion.EPOCH_PER_TRANSACTION;

    /** A record as encoded in the log. */
    private record LogRecord(ByteBuffer key, ByteBuffer value) {}

    final List<Effect> effects = new ArrayList<>();
    /** The answers to requests that had to wait, as text: the request's waiter key, a colon and the answer. */
    final List<String> woken = new ArrayList<>();

    private final List<LogRecord> log = new ArrayList<>();
    private final Map<TimerCommand.Key, Long> timers = new LinkedHashMap<>();
    private final short version;
    TransactionMachine machine;
    long nowMs = 1_000_000;
    private long nextProducerId = 4_000;

    /** @param version the cluster's {@link TransactionVersion} */
    CoordinatorRun(int version) {
        this.version = (short) version;
        restart();
    }

    /** Replaces the coordinator by one loaded from the log. */
    void restart() {
        timers.clear();
        effects.clear();
        machine = replayed();
        carryOut(machine.decide(new TransactionCommand.VersionChanged(version), nowMs));
        carryOut(machine.loaded(nowMs));
        advance(0);
    }

    /** Returns a new coordinator that has read the log, and done nothing else. */
    TransactionMachine replayed() {
        TransactionMachine fresh = new TransactionMachine(SETTINGS);
        for (LogRecord record : log) {
            fresh.apply(TransactionRecords.read(record.key(), record.value()).orElseThrow());
        }
        return fresh;
    }

    int logLength() {
        return log.size();
    }

    // Requests.

    /**
     * Sends a request, with a fresh producer id if it needs one. Returns the answer, the error, or the text "waits" if
     * there is no answer yet.
     */
    Object ask(TransactionCommand command) {
        Object answer = carryOut(machine.decide(command, nowMs));
        return answer instanceof TransactionAnswer.ProducerIdNeeded
                ? ask(((TransactionCommand.NeedingProducerId) command).with(nextProducerId++))
                : answer;
    }

    Object init() {
        return ask(new TransactionCommand.InitialiseProducer(ID, TIMEOUT_MS, Optional.empty(), OptionalLong.empty()));
    }

    Object initAs(ProducerIdAndEpoch expected) {
        return ask(
                new TransactionCommand.InitialiseProducer(ID, TIMEOUT_MS, Optional.of(expected), OptionalLong.empty()));
    }

    Object add(ProducerIdAndEpoch producer, short clientVersion, TopicPartition... partitions) {
        return ask(
                new TransactionCommand.AddPartitions(as(producer), new TreeSet<>(List.of(partitions)), clientVersion));
    }

    /** Adds partitions, as a partition leader does. The request waits while the last transaction is being completed. */
    Object addPatiently(ProducerIdAndEpoch producer, String waiterKey, TopicPartition... partitions) {
        return ask(new TransactionCommand.AddPartitions(
                as(producer), new TreeSet<>(List.of(partitions)), NEW, Optional.of(waiterKey)));
    }

    Object verify(ProducerIdAndEpoch producer, TopicPartition... partitions) {
        return ask(new TransactionCommand.VerifyPartitions(as(producer), new TreeSet<>(List.of(partitions))));
    }

    Object end(ProducerIdAndEpoch producer, boolean commit, short clientVersion) {
        return ask(new TransactionCommand.EndTransaction(as(producer), commit, clientVersion, OptionalLong.empty()));
    }

    private static TransactionalProducer as(ProducerIdAndEpoch producer) {
        return new TransactionalProducer(ID, producer.id(), producer.epoch());
    }

    /** Initialises a producer and returns its id and epoch. */
    ProducerIdAndEpoch initialised() {
        return ((TransactionAnswer.Initialised) init()).producer();
    }

    /** Begins a transaction on both partitions. */
    ProducerIdAndEpoch ongoing(short clientVersion) {
        ProducerIdAndEpoch producer = initialised();
        add(producer, clientVersion, P0, P1);
        return producer;
    }

    Transaction transaction() {
        return machine.book().find(ID).orElseThrow();
    }

    TransactionState state() {
        return transaction().state();
    }

    /** Sets the epoch, as if many transactions had passed. */
    void setEpoch(int epoch) {
        Transaction now = transaction();
        apply(new TransactionEvent.Changed(
                new Transaction(
                        now.transactionalId(),
                        new ProducerIdAndEpoch(now.producerId(), (short) epoch),
                        now.previous(),
                        now.nextProducerId(),
                        now.timeoutMs(),
                        now.state(),
                        now.partitions(),
                        now.startedMs(),
                        now.updatedMs(),
                        now.clientVersion()),
                version));
    }

    /** Sets a timeout that this coordinator would refuse, as if a broker with another limit had accepted it. */
    void setTimeout(int timeoutMs) {
        Transaction now = transaction();
        apply(new TransactionEvent.Changed(
                now.initialised(now.producer(), now.previous().epoch(), timeoutMs, nowMs), version));
    }

    // Effects.

    /** The latest request for markers. */
    TransactionEffect.WriteMarkers markers() {
        return (TransactionEffect.WriteMarkers) effects.getLast();
    }

    void answer(TransactionEffect.WriteMarkers request, TopicPartition partition, ErrorCode error) {
        carryOut(machine.decide(
                new TransactionCommand.MarkerAnswered(request.transactionalId(), request.round(), partition, error),
                nowMs));
    }

    void writeAllMarkers() {
        TransactionEffect.WriteMarkers request = markers();
        request.partitions().forEach(partition -> answer(request, partition, ErrorCode.NONE));
    }

    /** Ends a transaction and writes its markers. */
    Object endWholly(ProducerIdAndEpoch producer, boolean commit, short clientVersion) {
        Object answer = end(producer, commit, clientVersion);
        writeAllMarkers();
        return answer;
    }

    Object carryOut(CoordinatorDecision<TransactionEvent, TransactionAnswer> decision) {
        decision.events().forEach(this::apply);
        for (TimerCommand timer : decision.timers()) {
            switch (timer) {
                case TimerCommand.Set set -> timers.put(set.key(), set.deadlineMs());
                case TimerCommand.Cancel cancel -> timers.remove(cancel.key());
            }
        }
        effects.addAll(decision.effects());
        decision.wakes().forEach(wake -> woken.add(wake.waiterKey() + ": " + wake.response()));
        return switch (decision.outcome()) {
            case Outcome.Reply<TransactionAnswer> reply -> reply.response();
            case Outcome.Reject<TransactionAnswer> reject -> reject.error();
            case Outcome.Park<TransactionAnswer> park -> "waits";
            case Outcome.Nothing<TransactionAnswer> nothing -> "nothing";
        };
    }

    private void apply(TransactionEvent event) {
        machine.apply(event);
        event.record().ifPresent(record -> log.add(written(record)));
    }

    private static LogRecord written(CoordinatorRecord record) {
        return new LogRecord(
                bytes(0, record.key(), 0),
                record.value()
                        .map(value -> bytes(value.version(), value.message(), value.version()))
                        .orElse(null));
    }

    private static ByteBuffer bytes(int head, ApiMessage message, int version) {
        ByteBuffer bytes = ByteBuffer.allocate(Short.BYTES + message.size(version));
        bytes.putShort((short) head);
        message.write(new WireWriter(bytes), version);
        return bytes.flip();
    }

    // Time.

    boolean isSet(TimerCommand.Key timer) {
        return timers.containsKey(timer);
    }

    /** Advances the time, and fires each due timer, the earliest deadline first. */
    void advance(long ms) {
        long endMs = nowMs + ms;
        for (Optional<TimerCommand.Key> next = next(endMs); next.isPresent(); next = next(endMs)) {
            nowMs = Math.max(nowMs, timers.remove(next.get()));
            carryOut(machine.due(next.get(), nowMs));
        }
        nowMs = endMs;
    }

    /** Sets the clock forward or back. Timers keep their remaining delay. */
    void setClock(long byMs) {
        nowMs += byMs;
        timers.replaceAll((key, deadlineMs) -> deadlineMs + byMs);
    }

    private Optional<TimerCommand.Key> next(long endMs) {
        return timers.entrySet().stream()
                .filter(timer -> timer.getValue() <= endMs)
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }
}
