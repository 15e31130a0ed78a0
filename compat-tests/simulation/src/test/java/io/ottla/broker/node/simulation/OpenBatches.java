package io.ottla.broker.node.simulation;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.message.ProduceResponse.PartitionProduceResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The batches of a producer that have yet to be acknowledged. They are sent by the rules of Java's producer:
 *
 * <ul>
 *   <li>Up to five are in flight. A new batch goes to the present leader, even while earlier ones wait for a former one.
 *   <li>A batch that has failed is sent again once it is the oldest of its partition. Later ones wait behind it.
 *   <li>{@code OUT_OF_ORDER_SEQUENCE_NUMBER} is retried behind an open batch. For the oldest batch, Java's producer
 *       would take a new epoch and risk duplicates, so the test fails.
 * </ul>
 */
final class OpenBatches {
    static final int IN_FLIGHT_MAX = 5;

    private final SimulatedClient client;

    /** From the oldest batch without an acknowledgement on. */
    private final List<Batch> window = new ArrayList<>();

    private final Map<Long, Attempt> attempts = new HashMap<>();

    private enum State {
        NEW,
        IN_FLIGHT,
        FAILED,
        ACKNOWLEDGED
    }

    private static final class Batch {
        final PartitionId partition;
        final Supplier<ProduceRequest> request;
        final LongConsumer acknowledged;
        State state = State.NEW;

        Batch(PartitionId partition, Supplier<ProduceRequest> request, LongConsumer acknowledged) {
            this.partition = partition;
            this.request = request;
            this.acknowledged = acknowledged;
        }
    }

    private record Attempt(Batch batch, ClientConnection connection, int leaderEpoch) {}

    OpenBatches(SimulatedClient client) {
        this.client = client;
    }

    int room() {
        return IN_FLIGHT_MAX - window.size();
    }

    boolean isEmpty() {
        return window.isEmpty();
    }

    /**
     * @param request makes the same request for each attempt, since a broker writes into its bytes
     * @param acknowledged gets the batch's offset
     */
    void add(PartitionId partition, Supplier<ProduceRequest> request, LongConsumer acknowledged) {
        window.add(new Batch(partition, request, acknowledged));
    }

    /** Gives all batches up. Those in flight may still arrive. */
    void abandon() {
        window.clear();
    }

    /** The partition of the batch that may leave now. */
    Optional<PartitionId> nextTarget() {
        return next().map(batch -> batch.partition);
    }

    private Optional<Batch> next() {
        return window.stream()
                .filter(batch -> switch (batch.state) {
                    case NEW -> openBefore(batch).allMatch(earlier -> earlier.state == State.IN_FLIGHT);
                    case FAILED -> isOldest(batch);
                    case IN_FLIGHT, ACKNOWLEDGED -> false;
                })
                .findFirst();
    }

    private Stream<Batch> openBefore(Batch batch) {
        return window.subList(0, window.indexOf(batch)).stream()
                .filter(earlier -> earlier.partition.equals(batch.partition) && earlier.state != State.ACKNOWLEDGED);
    }

    private boolean isOldest(Batch batch) {
        return openBefore(batch).findAny().isEmpty();
    }

    void leaves(long request) {
        Batch batch = next().orElseThrow();
        attempts.put(request, new Attempt(batch, client.connectionOf(request), client.leaderEpoch()));
        batch.state = State.IN_FLIGHT;
    }

    boolean has(long request) {
        return attempts.containsKey(request);
    }

    void lost(long request) {
        if (has(request)) {
            attempts.get(request).batch().state = State.FAILED;
        }
    }

    /** @param refused gets the error of a batch, which is sent again unless the producer abandons it */
    void send(SimulatedProcess to, long request, Consumer<ErrorCode> refused) {
        Attempt attempt = attempts.get(request);
        ProduceRequest produce = attempt.batch().request.get();
        produce.topicData().getFirst().topicId(attempt.batch().partition.topicId());
        Consumer<ApiMessage> answered = response -> client.answer(to, request, () -> {
            attempts.remove(request);
            if (window.contains(attempt.batch())) {
                take((ProduceResponse) response, attempt, refused);
            }
        });
        Runnable broken = () -> client.closedBy(to, attempt.connection());
        to.host
                .brokerPort
                .accepting()
                .orElseThrow()
                .receive(new SentRequest(attempt.connection(), ApiKey.PRODUCE, 13, produce, answered, broken));
    }

    private void take(ProduceResponse response, Attempt attempt, Consumer<ErrorCode> refused) {
        PartitionProduceResponse result =
                response.responses().getFirst().partitionResponses().getFirst();
        ErrorCode error = ErrorCode.forCode(result.errorCode());
        Batch batch = attempt.batch();
        if (error == ErrorCode.NONE) {
            batch.state = State.ACKNOWLEDGED;
            while (!window.isEmpty() && window.getFirst().state == State.ACKNOWLEDGED) {
                window.removeFirst();
            }
            batch.acknowledged.accept(result.baseOffset());
            return;
        }
        batch.state = State.FAILED;
        if (error != ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER || (isOldest(batch) && wentToPresentLeader(attempt))) {
            refused.accept(error);
        }
    }

    /** A deposed leader may not know that yet, and lacks the batches that the new one has acknowledged. */
    private boolean wentToPresentLeader(Attempt attempt) {
        PartitionRegistration present = client.cluster.metadata().of(attempt.batch().partition);
        return present != null && present.leaderEpoch() == attempt.leaderEpoch();
    }
}
