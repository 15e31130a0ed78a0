package io.ottla.broker.coordinator.guard;

import io.ottla.broker.coordinator.guard.TransactionGuards.Waiting;
import io.ottla.broker.coordinator.transaction.OngoingTransactions;
import io.ottla.broker.coordinator.transaction.TransactionalProducer;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.producer.Verification;
import io.ottla.storage.producer.VerificationRequest;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Checks transactional batches before they are written. The producer's transaction must include the batch's partition.
 * The shard handles messages in bursts. At the end of a burst, one request asks the transaction coordinator about all
 * partitions of a producer. For clients that use {@link ClientProtocol#ADDS_IMPLICITLY}, the request adds the
 * partitions to the transaction. Further batches for a partition wait for the same answer. This keeps their order.
 * Owned by the shard.
 */
final class ShardGuard {
    private final Shard shard;
    private final OngoingTransactions transactions;
    private final LostMarkers lostMarkers;
    private final GuardMetrics metrics;
    private GuardSettings settings;
    /** The checks without a result. Each waits to be sent, to be answered or to be repeated. */
    private final Map<CheckKey, Check> open = new HashMap<>();
    /** The checks to send at the end of the burst. */
    private Map<Client, List<Check>> toAsk = new LinkedHashMap<>();

    /** Identifies a check. */
    private record CheckKey(TopicPartition partition, TransactionalProducer producer) {}

    /** The client for which the coordinator is asked. */
    private record Client(TransactionalProducer producer, ClientProtocol protocol) {}

    /** A check whether a producer's transaction includes a partition, with the batches that wait for it. */
    private static final class Check {
        private final CheckKey key;
        private final Partition partition;
        /** The number of this check. The log accepts the checked batches only with this number. */
        private final long ticket;

        private final long sinceMs;
        private final List<Waiting> waiting = new ArrayList<>();

        private Check(CheckKey key, Partition partition, long ticket, long sinceMs) {
            this.key = key;
            this.partition = partition;
            this.ticket = ticket;
            this.sinceMs = sinceMs;
        }
    }

    ShardGuard(
            Shard shard,
            OngoingTransactions transactions,
            LostMarkers lostMarkers,
            GuardSettings settings,
            GuardMetrics metrics) {
        this.shard = shard;
        this.transactions = transactions;
        this.lostMarkers = lostMarkers;
        this.settings = settings;
        this.metrics = metrics;
    }

    /** Sets {@code transaction.partition.verification.enable}. */
    void configure(boolean verifies) {
        settings = settings.verifying(verifies);
    }

    void admit(Partition partition, TransactionalBatch batch, ShardTurn turn, Waiting waiting) {
        if (!settings.verifies() && !batch.protocol().addsImplicitly()) {
            waiting.admitted(partition, Verification.NOT_ASKED_FOR, turn);
            return;
        }
        if (!partition.leadership().leads()) {
            waiting.refused(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        VerificationRequest request = new VerificationRequest(
                batch.producer().producerId(),
                batch.producer().producerEpoch(),
                batch.firstSequence(),
                batch.protocol().addsImplicitly());
        switch (partition.log().producers().verify(request, turn.nowMs())) {
            case Verification.NotNeeded notNeeded -> waiting.admitted(partition, Verification.NO_TICKET, turn);
            case Verification.Refused refused -> waiting.refused(refused.error());
            case Verification.Needed needed -> await(partition, batch, needed.ticket(), turn, waiting);
        }
    }

    private void await(Partition partition, TransactionalBatch batch, long ticket, ShardTurn turn, Waiting waiting) {
        CheckKey key = new CheckKey(partition.name(), batch.producer());
        Check known = open.get(key);
        if (known == null || known.ticket != ticket || known.partition != partition) {
            known = new Check(key, partition, ticket, turn.steadyMs());
            open.put(key, known);
            ask(new Client(batch.producer(), batch.protocol()), known, turn);
        }
        known.waiting.add(waiting);
    }

    private void ask(Client client, Check check, ShardTurn turn) {
        if (toAsk.isEmpty()) {
            turn.atEndOfBurst(this::askAll);
        }
        toAsk.computeIfAbsent(client, any -> new ArrayList<>()).add(check);
    }

    private void askAll(ShardTurn turn) {
        Map<Client, List<Check>> questions = toAsk;
        toAsk = new LinkedHashMap<>();
        long askedMs = turn.steadyMs();
        questions.forEach((client, checks) -> {
            List<TopicPartition> partitions =
                    checks.stream().map(one -> one.key.partition()).toList();
            Consumer<Map<TopicPartition, ErrorCode>> answer = codes -> shard.sendEvenIfFull(later -> {
                metrics.timeMs().record(later.steadyMs() - askedMs);
                answered(client, checks, codes, later);
            });
            if (client.protocol().addsImplicitly()) {
                transactions.add(client.producer(), partitions, answer);
            } else {
                transactions.verify(client.producer(), partitions, answer);
            }
        });
    }

    private void answered(Client client, List<Check> checks, Map<TopicPartition, ErrorCode> codes, ShardTurn turn) {
        List<Check> again = new ArrayList<>();
        for (Check one : checks) {
            ErrorCode code = codes.getOrDefault(one.key.partition(), ErrorCode.UNKNOWN_SERVER_ERROR);
            if (code != ErrorCode.NONE) {
                metrics.failures().increment();
            } else if (followsLostMarker(client, one, turn)) {
                code = ErrorCode.CONCURRENT_TRANSACTIONS;
            }
            if (code == ErrorCode.CONCURRENT_TRANSACTIONS && isWorthWaiting(client, one, turn)) {
                again.add(one);
            } else {
                close(one, told(code, client.protocol()), turn);
            }
        }
        if (!again.isEmpty()) {
            turn.timers()
                    .at(
                            turn.nowMs() + settings.retryBackoffMs(),
                            nowMs -> again.forEach(one -> ask(client, one, turn)));
        }
    }

    private boolean followsLostMarker(Client client, Check confirmed, ShardTurn turn) {
        TransactionalProducer producer = client.producer();
        return client.protocol().addsImplicitly()
                && confirmed.partition.isOnline()
                && lostMarkers.holdBack(confirmed.partition, producer.producerId(), producer.producerEpoch(), turn);
    }

    /**
     * Tells if the coordinator is asked again after the error CONCURRENT_TRANSACTIONS. The producer's last transaction
     * is then still ending, which takes a few milliseconds. A client that got the error would wait longer before it
     * writes again.
     */
    private boolean isWorthWaiting(Client client, Check one, ShardTurn turn) {
        return client.protocol().addsImplicitly() && turn.steadyMs() - one.sinceMs < settings.retryMaxMs();
    }

    private void close(Check over, ErrorCode error, ShardTurn turn) {
        open.remove(over.key, over);
        for (Waiting waiting : over.waiting) {
            if (error != ErrorCode.NONE) {
                waiting.refused(error);
            } else if (over.partition.isOnline()) {
                waiting.admitted(over.partition, over.ticket, turn);
            } else {
                waiting.refused(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            }
        }
    }

    /** Translates a coordinator's error into one that the client knows. */
    private static ErrorCode told(ErrorCode code, ClientProtocol protocol) {
        return switch (code) {
            case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE -> protocol == ClientProtocol.OLD ? ErrorCode.INVALID_TXN_STATE : code;
            default -> code;
        };
    }
}
