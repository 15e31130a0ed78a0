package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.transaction.SimulatedPartition.Batch;
import io.ottla.broker.coordinator.transaction.SimulatedPartition.Written;
import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.TransactionVersion;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A client in a {@link TransactionSimulation}. In one transaction, it reads from its group's committed offset, writes a
 * result for each record, and commits the new offset. If an answer does not come, the client repeats the request. It
 * may stop at any point and start again. A second client may compete for the same transactional id.
 *
 * <pre>
 *   BEGINNING ──InitProducerId──► READING ──► WRITING ──all written, or given up──► ENDING ──► READING
 *       ▲                                                                              │
 *       └───────────────────── fenced, or in need of a new epoch ──────────────────────┘
 * </pre>
 *
 * <p>A transaction that was given up is aborted.
 */
final class SimulatedProducer {
    private final String name;
    private final String transactionalId;
    private final Environment world;
    private final Random random;
    private Stage stage = Stage.BEGINNING;
    private Optional<ProducerIdAndEpoch> producer = Optional.empty();
    /** The producer id and epoch in the next InitProducerId. Empty after a restart. */
    private Optional<ProducerIdAndEpoch> goesOnFrom = Optional.empty();

    private final Map<TopicPartition, Integer> sequences = new HashMap<>();
    /** The transaction's requests that have not succeeded yet. They are sent one after the other. */
    private List<Runnable> steps = new ArrayList<>();

    private boolean commits;
    /** True if the client gave up the transaction. The client's last request may still arrive. */
    private boolean somethingUnknown;

    private String transaction;
    private int transactions;
    /** The number of steps until a restarted client begins. */
    private int away;

    /** The number of the request that waits for its answer; 0 if there is none. */
    private long outstanding;

    private long latestRequest;

    /** The simulation around the client. It brings requests to the brokers, and has the history of all transactions. */
    interface Environment {
        /** Sends a request to the coordinator. The answer may be late or lost. */
        void ask(String client, TransactionCommand command, Consumer<Object> answer);

        void produce(TopicPartition partition, Batch batch, Consumer<ErrorCode> answer);

        List<TopicPartition> outputs();

        TopicPartition offsetsOf(String transactionalId);

        /** The group's committed offset; empty while a transaction may still change it. */
        OptionalInt committedPosition(String transactionalId);

        TransactionHistory history();

        short clientVersion();
    }

    private enum Stage {
        BEGINNING,
        READING,
        WRITING,
        ENDING
    }

    SimulatedProducer(String name, String transactionalId, Environment world, Random random) {
        this.name = name;
        this.transactionalId = transactionalId;
        this.world = world;
        this.random = random;
    }

    /**
     * Takes the next step. While a request has no answer, the client mostly waits, and repeats the request at random.
     */
    void step() {
        if (away > 0) {
            away--;
            return;
        }
        if (outstanding != 0 && random.nextInt(16) != 0) {
            return;
        }
        switch (stage) {
            case BEGINNING -> begin();
            case READING -> read();
            case WRITING -> write();
            case ENDING -> end();
        }
    }

    /** Replaces the client's process. The new one starts later, and knows nothing of the old one. */
    void restart() {
        stage = Stage.BEGINNING;
        producer = Optional.empty();
        goesOnFrom = Optional.empty();
        outstanding = 0;
        away = random.nextInt(40);
    }

    private <T> Consumer<T> whenOutstanding(Consumer<T> then) {
        latestRequest++;
        long request = latestRequest;
        outstanding = request;
        return answer -> {
            if (outstanding == request) {
                outstanding = 0;
                then.accept(answer);
            }
        };
    }

    private boolean hasEpochs() {
        return TransactionVersion.hasEpochPerTransaction(world.clientVersion());
    }

    // InitProducerId

    private void begin() {
        world.ask(
                name,
                new TransactionCommand.InitialiseProducer(
                        transactionalId, CoordinatorRun.TIMEOUT_MS, goesOnFrom, OptionalLong.empty()),
                whenOutstanding(this::begun));
    }

    private void begun(Object answer) {
        if (answer instanceof TransactionAnswer.Initialised initialised) {
            goOnAs(initialised.producer());
            stage = Stage.READING;
        } else if (answer == ErrorCode.PRODUCER_FENCED || answer == ErrorCode.INVALID_PRODUCER_ID_MAPPING) {
            restart();
        }
    }

    private void goOnAs(ProducerIdAndEpoch next) {
        if (!producer.equals(Optional.of(next))) {
            sequences.clear();
        }
        producer = Optional.of(next);
        goesOnFrom = Optional.empty();
    }

    private TransactionalProducer self() {
        return new TransactionalProducer(
                transactionalId,
                producer.orElseThrow().id(),
                producer.orElseThrow().epoch());
    }

    // Records and offsets

    private void read() {
        OptionalInt position = world.committedPosition(transactionalId);
        if (position.isEmpty()) {
            return;
        }
        transactions++;
        transaction = name + "#" + transactions;
        world.history().began(transaction, position.getAsInt());
        commits = random.nextInt(4) != 0;
        somethingUnknown = false;
        steps = new ArrayList<>();
        int count = 1 + random.nextInt(3);
        for (int value = position.getAsInt(); value < position.getAsInt() + count; value++) {
            List<TopicPartition> outputs = world.outputs();
            plan(outputs.get(random.nextInt(outputs.size())), value);
        }
        plan(world.offsetsOf(transactionalId), position.getAsInt() + count);
        stage = Stage.WRITING;
    }

    private void plan(TopicPartition partition, int value) {
        if (!hasEpochs()) {
            steps.add(() -> world.ask(
                    name,
                    new TransactionCommand.AddPartitions(
                            self(), new TreeSet<>(List.of(partition)), world.clientVersion()),
                    whenOutstanding(this::taken)));
        }
        int sequence = sequences.merge(partition, 1, Integer::sum) - 1;
        Written record = new Written(self().producerId(), transaction, value);
        Batch batch = new Batch(self(), sequence, record);
        steps.add(() -> world.produce(partition, batch, whenOutstanding(this::taken)));
    }

    private void write() {
        if (steps.isEmpty()) {
            stage = Stage.ENDING;
            end();
        } else if (random.nextInt(60) == 0) {
            giveUp();
        } else {
            steps.getFirst().run();
        }
    }

    private void taken(Object answer) {
        if (answer instanceof TransactionAnswer.PartitionsAdded || answer == ErrorCode.NONE) {
            steps.removeFirst();
        } else if (!isWorthARetry(answer)) {
            giveUp();
        }
    }

    private static boolean isWorthARetry(Object answer) {
        return answer == ErrorCode.CONCURRENT_TRANSACTIONS
                || answer == ErrorCode.NOT_COORDINATOR
                || answer == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS
                || answer == ErrorCode.COORDINATOR_NOT_AVAILABLE
                || answer == ErrorCode.NOT_LEADER_OR_FOLLOWER
                || answer == ErrorCode.NOT_ENOUGH_REPLICAS;
    }

    /** Decides to abort. The last request may still arrive. */
    private void giveUp() {
        outstanding = 0;
        commits = false;
        somethingUnknown = true;
        stage = Stage.ENDING;
    }

    // EndTxn

    private void end() {
        world.ask(
                name,
                new TransactionCommand.EndTransaction(self(), commits, world.clientVersion(), OptionalLong.empty()),
                whenOutstanding(this::ended));
    }

    private void ended(Object answer) {
        if (answer instanceof TransactionAnswer.Ended ended) {
            world.history().ended(transaction, commits);
            stage = Stage.READING;
            if (hasEpochs()) {
                goOnAs(ended.next());
            } else if (somethingUnknown) {
                // A late record of this transaction must not get into the next transaction. A new epoch prevents that
                // (KIP-360).
                goesOnFrom = producer;
                stage = Stage.BEGINNING;
            }
        } else if (answer == ErrorCode.PRODUCER_FENCED
                || answer == ErrorCode.INVALID_PRODUCER_ID_MAPPING
                || answer == ErrorCode.INVALID_TXN_STATE) {
            restart();
        }
    }
}
