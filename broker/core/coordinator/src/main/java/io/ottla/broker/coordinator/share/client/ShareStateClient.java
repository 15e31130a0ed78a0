package io.ottla.broker.coordinator.share.client;

import io.ottla.broker.coordinator.InternalTopicCreation;
import io.ottla.broker.coordinator.runtime.KeyPlacement;
import io.ottla.broker.coordinator.share.OwnCoordinators;
import io.ottla.broker.coordinator.share.ShareCoordinators;
import io.ottla.broker.coordinator.share.StateCommand.Delete;
import io.ottla.broker.coordinator.share.StateCommand.Initialize;
import io.ottla.broker.coordinator.share.StateCommand.Read;
import io.ottla.broker.coordinator.share.StateCommand.Request;
import io.ottla.broker.coordinator.share.StateCommand.Summarize;
import io.ottla.broker.coordinator.share.StateCommand.Write;
import io.ottla.broker.coordinator.share.message.DeleteApi;
import io.ottla.broker.coordinator.share.message.InitializeApi;
import io.ottla.broker.coordinator.share.message.ReadApi;
import io.ottla.broker.coordinator.share.message.SummaryApi;
import io.ottla.broker.coordinator.share.message.WriteApi;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ErrorCode;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Finds the coordinator for each call, creates the coordinators' topic if it is missing, and repeats calls. */
public final class ShareStateClient implements ShareStates {
    /** Longer than a silent broker keeps its partitions by default, and shorter than a client waits for an answer. */
    static final long PATIENCE_MS = 15_000;

    private static final long PAUSE_MIN_MS = 2;
    private static final long PAUSE_MAX_MS = 250;

    /** A pause is this part of the time waited so far. So a coordinator that is ready soon is found soon. */
    private static final int PAUSE_DIVISOR = 8;

    private final int nodeId;
    private final Supplier<ClusterImage> images;
    private final OwnCoordinators own;
    private final InternalTopicCreation creation;
    private final Shard home;
    private final Optional<RemoteCalls<Initialize, Void>> initializations;
    private final Optional<RemoteCalls<Read, ShareState>> reads;
    private final Optional<RemoteCalls<Write, Void>> writes;
    private final Optional<RemoteCalls<Delete, Void>> deletions;
    private final Optional<RemoteCalls<Summarize, StateSummary>> summaries;
    private final AtomicBoolean isCreating = new AtomicBoolean();
    private volatile boolean isStopping;

    /**
     * @param others empty if no other node can join this one
     * @param home keeps the timers, and the calls to other brokers
     */
    public ShareStateClient(
            int nodeId,
            Supplier<ClusterImage> images,
            OwnCoordinators own,
            Optional<CoordinatorLink> others,
            InternalTopicCreation creation,
            Shard home) {
        this.nodeId = nodeId;
        this.images = images;
        this.own = own;
        this.creation = creation;
        this.home = home;
        initializations = others.map(link -> new RemoteCalls<>(new InitializeApi(), link, home));
        reads = others.map(link -> new RemoteCalls<>(new ReadApi(), link, home));
        writes = others.map(link -> new RemoteCalls<>(new WriteApi(), link, home));
        deletions = others.map(link -> new RemoteCalls<>(new DeleteApi(), link, home));
        summaries = others.map(link -> new RemoteCalls<>(new SummaryApi(), link, home));
    }

    @Override
    public void initialize(SharePartitionKey key, int stateEpoch, long startOffset, Consumer<StateAnswer<Void>> then) {
        new Call<>(new Initialize(key, stateEpoch, startOffset), initializations, then).attempt();
    }

    @Override
    public void read(SharePartitionKey key, int leaderEpoch, Consumer<StateAnswer<ShareState>> then) {
        new Call<>(new Read(key, leaderEpoch), reads, then).attempt();
    }

    @Override
    public void write(SharePartitionKey key, StateWrite write, Consumer<StateAnswer<Void>> then) {
        new Call<>(new Write(key, write), writes, then).attempt();
    }

    @Override
    public void delete(SharePartitionKey key, Consumer<StateAnswer<Void>> then) {
        new Call<>(new Delete(key), deletions, then).attempt();
    }

    @Override
    public void summary(SharePartitionKey key, Consumer<StateAnswer<StateSummary>> then) {
        new Call<>(new Summarize(key), summaries, then).attempt();
    }

    /** Lets each call end with its next failure, so that a stopping broker need not wait for a coordinator. */
    public void stopRepeating() {
        isStopping = true;
    }

    /** The broker that coordinates the key; {@link PartitionRegistration#NO_LEADER} if there is none now. */
    private int findCoordinator(SharePartitionKey key) {
        TopicImage topic = images.get().topics().topic(ShareCoordinators.TOPIC);
        if (topic == null) {
            if (isCreating.compareAndSet(false, true)) {
                creation.create(refusal -> isCreating.set(false));
            }
            return PartitionRegistration.NO_LEADER;
        }
        return topic.partition(KeyPlacement.partitionOf(
                        key.coordinatorKey(), topic.partitions().size()))
                .leader();
    }

    /** One call, through all its attempts. */
    private final class Call<C extends Request<T>, T> {
        private final C command;
        private final Optional<RemoteCalls<C, T>> remote;
        private final Consumer<StateAnswer<T>> then;

        /** By the steady clock of the home shard, which alone uses it. */
        private long firstFailureMs = Long.MAX_VALUE;

        Call(C command, Optional<RemoteCalls<C, T>> remote, Consumer<StateAnswer<T>> then) {
            this.command = command;
            this.remote = remote;
            this.then = then;
        }

        void attempt() {
            int brokerId = findCoordinator(command.key());
            if (brokerId == nodeId) {
                own.ask(command, this::answered);
            } else if (brokerId != PartitionRegistration.NO_LEADER && remote.isPresent()) {
                remote.get().send(brokerId, command, this::answered);
            } else {
                answered(StateAnswer.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE));
            }
        }

        private void answered(StateAnswer<T> answer) {
            if (mayPass(answer.error())) {
                home.sendEvenIfFull(turn -> repeatLater(answer, turn));
            } else {
                then.accept(answer);
            }
        }

        private boolean mayPass(ErrorCode error) {
            return switch (error) {
                case COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS, NOT_COORDINATOR -> true;
                // The coordinator may not have heard of a new partition yet.
                case UNKNOWN_TOPIC_OR_PARTITION -> command.key().existsIn(images.get());
                default -> false;
            };
        }

        private void repeatLater(StateAnswer<T> failure, ShardTurn turn) {
            firstFailureMs = Math.min(firstFailureMs, turn.steadyMs());
            long waitedMs = turn.steadyMs() - firstFailureMs;
            if (isStopping || waitedMs >= PATIENCE_MS) {
                then.accept(StateAnswer.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE, failure.message()));
            } else {
                long pauseMs = Math.clamp(waitedMs / PAUSE_DIVISOR, PAUSE_MIN_MS, PAUSE_MAX_MS);
                turn.timers().at(turn.nowMs() + pauseMs, nowMs -> home.sendEvenIfFull(later -> attempt()));
            }
        }
    }
}
