package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorMetrics;
import io.ottla.broker.coordinator.runtime.CoordinatorReply;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.coordinator.runtime.Listing;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.broker.coordinator.transaction.state.TransactionVersion;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ListTransactionsResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The transaction coordinators of this broker. Sends each request to the coordinator of its transactional id. Fetches a
 * producer id if the request needs a new one. All methods but {@link #clusterChanged} may be called from any thread.
 */
public final class TransactionCoordinators implements OngoingTransactions {
    private final Coordinators<TransactionCommand, TransactionEvent, TransactionAnswer> coordinators;
    private final ProducerIdSource producerIds;
    /**
     * The last number that {@link #add} gave to a request, as its {@code waiterKey}. The number identifies the request
     * while it waits for the producer's previous transaction to be complete.
     */
    private final AtomicLong waiters = new AtomicLong();

    /** Must be created before {@code partitions} gets its first cluster image. */
    public TransactionCoordinators(
            TransactionCoordinatorSettings settings,
            PartitionService partitions,
            MarkerWriter markers,
            ProducerIdSource producerIds,
            Metrics metrics) {
        this.producerIds = producerIds;
        this.coordinators = new Coordinators<>(
                new TransactionCoordinatorKind(settings, partitions.views()::current, markers, producerIds),
                partitions,
                new CoordinatorMetrics(metrics, "transaction_coordinator"));
    }

    /** Passes on a new cluster image. Called by one thread, once for each image, in order. */
    public void clusterChanged(ClusterImage image, ImageDelta delta) {
        coordinators.clusterChanged(image, delta);
    }

    /** The topic whose partitions have the coordinators' logs. */
    public String topic() {
        return coordinators.topic();
    }

    /** The partition whose leader coordinates a transactional id. */
    public TopicPartition partitionOf(String transactionalId) {
        return new TopicPartition(coordinators.topic(), coordinators.partitionOf(transactionalId));
    }

    /** Starts the coordinators. Call this just before clients can connect. From then on, transactions can time out. */
    public void begin() {
        coordinators.begin();
    }

    /** Ends all coordinators. The future completes when all have ended. */
    public CompletableFuture<Void> stop() {
        return coordinators.stop();
    }

    /**
     * Sends a request about one transactional id. If the request needs a fresh producer id, it is sent again with one.
     * If it had to wait for the producer's previous transaction, it is sent again when that transaction is complete.
     * {@code reply} gets only the final answer.
     */
    public void ask(TransactionCommand.Request request, CoordinatorReply<TransactionAnswer> reply) {
        if (request.transactionalId().isEmpty()) {
            reply.reject(ErrorCode.INVALID_REQUEST);
            return;
        }
        coordinators.send(request.transactionalId(), request, new CoordinatorReply<>() {
            @Override
            public void reply(TransactionAnswer answer) {
                switch (answer) {
                    case TransactionAnswer.ProducerIdNeeded needed ->
                        producerIds.next(fresh -> repeat((TransactionCommand.NeedingProducerId) request, fresh, reply));
                    case TransactionAnswer.WaitOver waited -> ask(request, reply);
                    case TransactionAnswer.WaitTimedOut waited -> reply.reject(ErrorCode.CONCURRENT_TRANSACTIONS);
                    case TransactionAnswer.Initialised done -> reply.reply(done);
                    case TransactionAnswer.PartitionsAdded done -> reply.reply(done);
                    case TransactionAnswer.Verified done -> reply.reply(done);
                    case TransactionAnswer.Ended done -> reply.reply(done);
                    case TransactionAnswer.Described done -> reply.reply(done);
                    case TransactionAnswer.Listed done -> reply.reply(done);
                    case TransactionAnswer.ProducersFound done -> reply.reply(done);
                }
            }

            @Override
            public void reject(ErrorCode error) {
                reply.reject(told(error));
            }
        });
    }

    /** Repeats a request with a fresh producer id. No request needs a second one. */
    private void repeat(
            TransactionCommand.NeedingProducerId request,
            OptionalLong fresh,
            CoordinatorReply<TransactionAnswer> reply) {
        if (fresh.isPresent()) {
            ask(request.with(fresh.getAsLong()), reply);
        } else {
            // No controller can hand out an id now. This error makes the producer retry.
            reply.reject(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        }
    }

    /**
     * Replaces {@code MESSAGE_TOO_LARGE}. This error is about a record that the coordinator wrote, but the client would
     * think of its own records.
     */
    private static ErrorCode told(ErrorCode error) {
        return error == ErrorCode.MESSAGE_TOO_LARGE ? ErrorCode.UNKNOWN_SERVER_ERROR : error;
    }

    /** Sends several requests that need no producer id. The outcomes come in the order of the requests. */
    public void askAll(
            List<? extends TransactionCommand.Request> requests,
            Consumer<List<Outcome<TransactionAnswer>>> whenAll,
            Consumer<Throwable> onFailure) {
        List<Coordinators.Question<TransactionCommand>> questions = requests.stream()
                .map(request -> new Coordinators.Question<TransactionCommand>(
                        coordinators.partitionOf(request.transactionalId()), request))
                .toList();
        coordinators.sendAll(questions, whenAll, onFailure);
    }

    /**
     * Lists the transactional ids of all coordinators on this broker.
     *
     * @param isVisible true for an id that the client may see. It may ask {@code access}
     */
    public void list(
            TransactionFilter filter,
            Predicate<String> isVisible,
            Access access,
            Listing.Ending<ListTransactionsResponse.TransactionState> ending) {
        new Listing<>(coordinators, new IdPages(filter, isVisible), access, ending).start();
    }

    private record IdPages(TransactionFilter filter, Predicate<String> isVisible)
            implements Listing.Pages<TransactionCommand, TransactionAnswer, ListTransactionsResponse.TransactionState> {
        @Override
        public TransactionCommand question(String firstKey, int keysMax) {
            return new TransactionCommand.ListFrom(firstKey, keysMax, filter);
        }

        @Override
        public Listing.Page<ListTransactionsResponse.TransactionState> read(TransactionAnswer answer, int keysMax) {
            var listed = (TransactionAnswer.Listed) answer;
            return new Listing.Page<>(
                    listed.states().stream()
                            .filter(state -> isVisible.test(state.transactionalId()))
                            .toList(),
                    listed.lastId());
        }
    }

    /** Asks all coordinators on this broker for some producers. The outcomes have their partitions as keys. */
    public void findProducers(
            Set<Long> producerIds,
            Consumer<Map<Integer, Outcome<TransactionAnswer>>> whenAll,
            Consumer<Throwable> onFailure) {
        List<Coordinators.Question<TransactionCommand>> questions = coordinators.ledPartitions().stream()
                .map(partition -> new Coordinators.Question<TransactionCommand>(
                        partition, new TransactionCommand.FindProducers(producerIds)))
                .toList();
        coordinators.sendAll(
                questions,
                outcomes -> {
                    Map<Integer, Outcome<TransactionAnswer>> byPartition = new TreeMap<>();
                    for (int i = 0; i < outcomes.size(); i++) {
                        byPartition.put(questions.get(i).partition(), outcomes.get(i));
                    }
                    whenAll.accept(byPartition);
                },
                onFailure);
    }

    /** Passes on each state that a coordinator's log still has. See {@link Coordinators#readLog}. */
    public void readLog(int partition, Consumer<Transaction> states, Consumer<Boolean> whenOver) {
        coordinators.readLog(
                partition,
                event -> {
                    if (event instanceof TransactionEvent.Changed changed) {
                        states.accept(changed.now());
                    }
                },
                Coordinators.Markers.IGNORED,
                whenOver);
    }

    @Override
    public void verify(
            TransactionalProducer producer,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, ErrorCode>> answer) {
        ask(
                new TransactionCommand.VerifyPartitions(producer, new TreeSet<>(partitions)),
                new PartitionCodes(partitions, answer));
    }

    @Override
    public void add(
            TransactionalProducer producer,
            Collection<TopicPartition> partitions,
            Consumer<Map<TopicPartition, ErrorCode>> answer) {
        ask(
                new TransactionCommand.AddPartitions(
                        producer,
                        new TreeSet<>(partitions),
                        TransactionVersion.EPOCH_PER_TRANSACTION,
                        Optional.of(Long.toString(waiters.incrementAndGet()))),
                new PartitionCodes(partitions, answer));
    }

    /** Turns the coordinator's reply into an error code for each partition of the request. */
    private record PartitionCodes(
            Collection<TopicPartition> partitions, Consumer<Map<TopicPartition, ErrorCode>> answer)
            implements CoordinatorReply<TransactionAnswer> {
        @Override
        public void reply(TransactionAnswer response) {
            if (response instanceof TransactionAnswer.Verified verified) {
                answer.accept(verified.codes());
            } else {
                // All partitions were added, so each gets the code for success.
                reject(ErrorCode.NONE);
            }
        }

        @Override
        public void reject(ErrorCode error) {
            Map<TopicPartition, ErrorCode> codes = new TreeMap<>();
            partitions.forEach(partition -> codes.put(partition, error));
            answer.accept(codes);
        }
    }
}
