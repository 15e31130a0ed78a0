package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardOverloadedException;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * All coordinators of one kind on this broker, for example all group coordinators. Sends each command to the shard that
 * owns the partition for the command's key. May be called from any thread.
 */
public final class Coordinators<C, E extends CoordinatorEvent, R> {
    private final CoordinatorKind<C, E, R> kind;
    private final List<Shard> shards;
    private final PartitionService service;
    private final ClusterViews views;
    private final List<CoordinatorTable<C, E, R>> tables = new ArrayList<>();

    /** Creates coordinators whose metrics are not published. */
    public Coordinators(CoordinatorKind<C, E, R> kind, PartitionService service) {
        this(kind, service, CoordinatorMetrics.unread());
    }

    public Coordinators(CoordinatorKind<C, E, R> kind, PartitionService service, CoordinatorMetrics metrics) {
        this.kind = kind;
        this.service = service;
        this.views = service.views();
        this.shards = service.partitions().shards();
        for (Shard shard : shards) {
            CoordinatorTable<C, E, R> table = new CoordinatorTable<>(
                    kind, ShardLogs.of(service.partitions().wiringOf(shard)), metrics);
            tables.add(table);
            shard.sendEvenIfFull(turn -> table.beginCensus(this::partitionCount, turn));
        }
    }

    /**
     * Starts coordinators for the partitions that this broker leads. Their timers for sessions and transactions
     * start too. Call this just before clients can connect, or their sessions could time out.
     */
    public void begin() {
        for (Shard shard : shards) {
            CoordinatorTable<C, E, R> table = tables.get(shard.index());
            shard.sendEvenIfFull(turn -> service.partitions().tableOf(shard).watch(table, turn));
        }
    }

    public String topic() {
        return kind.topic();
    }

    /** The partition of the internal topic that stores the state for {@code key}. */
    public int partitionOf(String key) {
        return KeyPlacement.partitionOf(key, partitionCount());
    }

    /** The number of keys whose state lies in a partition that their requests no longer reach. */
    public long strandedKeys() {
        return tables.stream().mapToLong(CoordinatorTable::strandedKeys).sum();
    }

    private int partitionCount() {
        TopicImage topic = views.current().image().topics().topic(kind.topic());
        return topic == null ? kind.partitionsByDefault() : topic.partitions().size();
    }

    /** The partitions of the internal topic that this broker leads, sorted. */
    public List<Integer> ledPartitions() {
        ClusterView view = views.current();
        TopicImage topic = view.image().topics().topic(kind.topic());
        if (topic == null) {
            return List.of();
        }
        return topic.partitions().entrySet().stream()
                .filter(partition -> partition.getValue().leader() == view.nodeId())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Sends a command to the coordinator for {@code key}. */
    public void send(String key, C command, CoordinatorReply<R> reply) {
        sendTo(partitionOf(key), command, reply);
    }

    /** A command, and the partition whose coordinator it is for. */
    public record Question<C>(int partition, C command) {}

    /**
     * Sends several commands, each to its partition's coordinator.
     *
     * @param whenAll gets all outcomes, in the order of the questions; called on any shard, or at once when there are
     *     no questions
     * @param onFailure called when {@code whenAll} throws
     */
    public void sendAll(
            List<Question<C>> questions, Consumer<List<Outcome<R>>> whenAll, Consumer<Throwable> onFailure) {
        if (questions.isEmpty()) {
            whenAll.accept(List.of());
            return;
        }
        Gather.start(
                questions,
                question -> service.partitions().ownerOf(nameOf(question.partition())),
                Gather.inSteps((turn, part, place) -> {
                    Question<C> question = questions.get(place);
                    deliver(part.shard(), nameOf(question.partition()), question.command(), answering(part, place));
                }),
                new Gather.Ending<>(whenAll, place -> new Outcome.Reject<>(ErrorCode.UNKNOWN_SERVER_ERROR), onFailure));
    }

    private static <R> CoordinatorReply<R> answering(Gather.Part<Outcome<R>> part, int place) {
        return new CoordinatorReply<>() {
            @Override
            public void reply(R response) {
                part.answer(place, new Outcome.Reply<>(response));
            }

            @Override
            public void reject(ErrorCode error) {
                part.answer(place, new Outcome.Reject<>(error));
            }
        };
    }

    private TopicPartition nameOf(int partition) {
        return new TopicPartition(kind.topic(), partition);
    }

    private void deliver(Shard shard, TopicPartition name, C command, CoordinatorReply<R> reply) {
        Coordinator<C, E, R> coordinator = tables.get(shard.index()).find(name);
        if (coordinator == null) {
            reply.reject(absence(shard, name));
        } else {
            coordinator.submit(command, reply);
        }
    }

    /** Sends a command to the coordinator of one partition of the internal topic. */
    public void sendTo(int partition, C command, CoordinatorReply<R> reply) {
        onShardOf(partition, reply::reject, coordinator -> coordinator.submit(command, reply));
    }

    /**
     * Sends a command whose events belong to a transaction. The partition must already take part in it, and the
     * coordinators must support transactions.
     */
    public void sendTo(int partition, C command, TransactionalWrite write, CoordinatorReply<R> reply) {
        onShardOf(partition, reply::reject, coordinator -> coordinator.submit(command, write, reply));
    }

    /**
     * Ends a transaction on one partition of the internal topic.
     *
     * @param told gets {@link ErrorCode#NONE} when the marker is committed, otherwise the reason. Called on the
     *     partition's shard, or on the calling thread if the shard is overloaded
     */
    public void endTransaction(int partition, TransactionEnd end, Consumer<ErrorCode> told) {
        onShardOf(partition, told, coordinator -> coordinator.endTransaction(end, told));
    }

    /** Gets the transaction markers in a coordinator's log. */
    public interface Markers {
        Markers IGNORED = (_, _) -> {};

        void ended(long producerId, boolean committed);
    }

    /**
     * Reads the log of a coordinator on this broker, for events that its state no longer shows.
     *
     * @param events is called on the partition's shard
     * @param whenOver is told whether the whole log was read
     */
    public void readLog(int partition, Consumer<E> events, Markers markers, Consumer<Boolean> whenOver) {
        ShardLogs logs = ShardLogs.of(service.partitions().wiringOf(nameOf(partition)));
        logs.shard().sendEvenIfFull(turn -> {
            Coordinator<C, E, R> coordinator = tables.get(logs.shard().index()).find(nameOf(partition));
            if (coordinator == null) {
                whenOver.accept(false);
            } else {
                new LogReading<>(events, markers, whenOver).begin(kind, logs, coordinator.partition(), turn);
            }
        });
    }

    private void onShardOf(int partition, Consumer<ErrorCode> whenMissing, Consumer<Coordinator<C, E, R>> action) {
        TopicPartition name = nameOf(partition);
        Shard owner = service.partitions().ownerOf(name);
        ShardMessage message = new ShardMessage() {
            @Override
            public void deliver(ShardTurn turn) {
                Coordinator<C, E, R> coordinator = tables.get(owner.index()).find(name);
                if (coordinator == null) {
                    whenMissing.accept(absence(owner, name));
                } else {
                    action.accept(coordinator);
                }
            }

            @Override
            public void failed(Throwable cause) {
                whenMissing.accept(ErrorCode.NOT_COORDINATOR);
            }
        };
        try {
            owner.send(message);
        } catch (ShardOverloadedException overloaded) {
            // Another shard may have called this at the end of its turn. An exception would stop that shard for good.
            whenMissing.accept(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
    }

    /**
     * The error when this broker has no coordinator for a partition. {@code NOT_COORDINATOR} means that it does not
     * lead the partition. The other errors mean that it leads the partition, but is still opening the log or has
     * stopped all coordinators. They tell ListGroups that its list would be incomplete.
     */
    private ErrorCode absence(Shard owner, TopicPartition name) {
        ClusterView view = views.current();
        PartitionRegistration partition = view.image().topics().partition(name.topic(), name.partition());
        if (partition == null || partition.leader() != view.nodeId()) {
            return ErrorCode.NOT_COORDINATOR;
        }
        return tables.get(owner.index()).isStopped()
                ? ErrorCode.COORDINATOR_NOT_AVAILABLE
                : ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
    }

    /** Passes on a new cluster image, unless its delta is empty. Called by one thread, for each image in order. */
    public void clusterChanged(ClusterImage image, ImageDelta delta) {
        if (delta.isEmpty()) {
            return;
        }
        for (Shard shard : shards) {
            shard.sendEvenIfFull(turn -> tables.get(shard.index()).clusterChanged(image, delta));
        }
    }

    /**
     * Ends all coordinators. Requests that wait get {@code NOT_COORDINATOR}. Later requests get {@code
     * COORDINATOR_NOT_AVAILABLE} as long as this broker leads the partition. The future completes when all coordinators
     * have ended.
     */
    public CompletableFuture<Void> stop() {
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (Shard shard : shards) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            all.add(done);
            shard.sendEvenIfFull(new ShardMessage() {
                @Override
                public void deliver(ShardTurn turn) {
                    tables.get(shard.index()).stop();
                    done.complete(null);
                }

                @Override
                public void failed(Throwable cause) {
                    done.completeExceptionally(cause);
                }
            });
        }
        return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new));
    }
}
