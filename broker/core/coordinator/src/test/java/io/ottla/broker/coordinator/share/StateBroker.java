package io.ottla.broker.coordinator.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.InternalTopicCreation;
import io.ottla.broker.coordinator.share.client.CoordinatorLink;
import io.ottla.broker.coordinator.share.client.ShareStateClient;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.data.share.state.StateBatch;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.controller.CommandReply;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** For tests: a simulated broker with one share coordinator, and a topic of three partitions. */
public final class StateBroker {
    static final int CHORE_INTERVAL_MS = 1_000;
    static final int UPDATES_PER_SNAPSHOT = 3;

    private static final ShareCoordinatorSettings SETTINGS = new ShareCoordinatorSettings(
            1,
            (short) 1,
            1,
            1 << 20,
            Compression.NONE,
            5_000,
            UPDATES_PER_SNAPSHOT,
            CHORE_INTERVAL_MS,
            CHORE_INTERVAL_MS);

    public final MetricsRegistry metrics = new MetricsRegistry();
    public final SimulatedBroker broker = SimulatedBroker.start(2);
    final Uuid topicId = broker.createTopic("jobs", 3);
    final ShareCoordinators coordinators = new ShareCoordinators(SETTINGS, broker.service, metrics);

    /** The attempts to create the coordinators' topic. Only {@link #createStateTopic} creates it. */
    final List<CommandReply<?>> creations = new ArrayList<>();

    public final ShareStateClient states = client(SimulatedBroker.NODE_ID, Optional.empty());
    private Uuid stateTopicId;

    StateBroker() {
        broker.follow(coordinators::clusterChanged);
    }

    public static StateBroker withStateTopic() {
        StateBroker started = new StateBroker();
        started.createStateTopic();
        return started;
    }

    void createStateTopic() {
        stateTopicId = broker.createTopic(ShareCoordinators.TOPIC, 1);
    }

    ShareStateClient client(int nodeId, Optional<CoordinatorLink> others) {
        return new ShareStateClient(
                nodeId,
                () -> broker.service.views().current().image(),
                coordinators,
                others,
                InternalTopicCreation.ofShareStates((command, reply) -> creations.add(reply), SETTINGS, () -> 1),
                broker.shards.all().getFirst());
    }

    SharePartitionKey key(int partition) {
        return new SharePartitionKey("workers", topicId, partition);
    }

    static StateBatch released(long firstOffset, long lastOffset, int deliveries) {
        return new StateBatch(firstOffset, lastOffset, (byte) 0, (short) deliveries);
    }

    /** Makes a call, and returns its only answer. */
    <T> StateAnswer<T> answer(Consumer<Consumer<StateAnswer<T>>> call) {
        List<StateAnswer<T>> answers = new ArrayList<>();
        call.accept(answers::add);
        broker.settle();
        assertThat(answers).hasSize(1);
        return answers.getFirst();
    }

    ErrorCode initialize(int partition, int stateEpoch, long startOffset) {
        return this.<Void>answer(then -> states.initialize(key(partition), stateEpoch, startOffset, then))
                .error();
    }

    StateAnswer<ShareState> read(int partition, int leaderEpoch) {
        return answer(then -> states.read(key(partition), leaderEpoch, then));
    }

    ErrorCode write(int partition, StateWrite write) {
        return this.<Void>answer(then -> states.write(key(partition), write, then))
                .error();
    }

    StateSummary summary(int partition) {
        return this.<StateSummary>answer(then -> states.summary(key(partition), then))
                .value();
    }

    void resign() {
        broker.elect(stateTopicId, 0, PartitionRegistration.NO_LEADER);
    }

    void lead() {
        broker.elect(stateTopicId, 0, SimulatedBroker.NODE_ID);
    }

    /** Replaces the coordinator by one that knows only the log. */
    public void reload() {
        resign();
        lead();
    }

    PartitionLog log() {
        return broker.partition(ShareCoordinators.TOPIC, 0).log();
    }
}
