package io.ottla.broker.coordinator;

import io.ottla.broker.coordinator.runtime.ReplicaCounts;
import io.ottla.broker.coordinator.share.ShareCoordinatorSettings;
import io.ottla.broker.coordinator.share.ShareCoordinators;
import io.ottla.broker.coordinator.transaction.TransactionCoordinatorSettings;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.CreateTopics.NewTopic;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates an internal topic when it is first needed. Called from any thread. */
public final class InternalTopicCreation {
    private static final Logger LOG = LoggerFactory.getLogger(InternalTopicCreation.class);

    /** Without a configured replication factor, each broker gets a replica, up to this number. */
    private static final int REPLICAS_MAX = 3;

    private final TopicCreator creator;
    private final String name;
    private final IntSupplier replicas;
    private final IntFunction<NewTopic> topic;

    /**
     * The last error that was logged. Clients repeat their requests several times a second, so the same error is logged
     * once.
     */
    private final AtomicReference<ApiError> logged = new AtomicReference<>();

    /** @param topic builds the topic for a number of replicas */
    private InternalTopicCreation(
            TopicCreator creator, String name, IntSupplier replicas, IntFunction<NewTopic> topic) {
        this.creator = creator;
        this.name = name;
        this.replicas = replicas;
        this.topic = topic;
    }

    private static IntSupplier replicas(short replicationFactor, IntSupplier brokers) {
        return () -> replicationFactor == ReplicaCounts.AS_MANY_AS_BROKERS
                ? Math.clamp(brokers.getAsInt(), 1, REPLICAS_MAX)
                : replicationFactor;
    }

    /**
     * The topic of the group coordinators. Its batches keep the compression that the coordinators use.
     *
     * @param replicationFactor a number, or {@link ReplicaCounts#AS_MANY_AS_BROKERS}
     * @param brokers how many brokers the cluster has when the topic is created
     */
    public static InternalTopicCreation ofOffsets(
            TopicCreator creator, int partitions, short replicationFactor, int segmentBytes, IntSupplier brokers) {
        Map<String, String> configs = Map.of(
                "cleanup.policy", "compact",
                "compression.type", "producer",
                "segment.bytes", Integer.toString(segmentBytes));
        String name = "__consumer_offsets";
        return new InternalTopicCreation(
                creator,
                name,
                replicas(replicationFactor, brokers),
                replicas -> new NewTopic(name, partitions, (short) replicas, List.of(), configs));
    }

    /**
     * The topic of the transaction coordinators. A replica without all records never becomes leader.
     *
     * @param brokers how many brokers the cluster has when the topic is created
     */
    public static InternalTopicCreation ofTransactions(
            TopicCreator creator, TransactionCoordinatorSettings settings, IntSupplier brokers) {
        String name = "__transaction_state";
        return new InternalTopicCreation(
                creator,
                name,
                replicas(settings.topicReplicationFactor(), brokers),
                replicas -> new NewTopic(
                        name, settings.topicPartitions(), (short) replicas, List.of(), configs(settings, replicas)));
    }

    private static Map<String, String> configs(TransactionCoordinatorSettings settings, int replicas) {
        return withMinInSync(
                settings.topicMinInSyncReplicas(),
                replicas,
                Map.of(
                        "cleanup.policy", "compact",
                        "compression.type", "uncompressed",
                        "segment.bytes", Integer.toString(settings.topicSegmentBytes()),
                        "unclean.leader.election.enable", "false"));
    }

    /**
     * The topic of the share coordinators, which cut their logs themselves.
     *
     * @param brokers how many brokers the cluster has when the topic is created
     */
    public static InternalTopicCreation ofShareStates(
            TopicCreator creator, ShareCoordinatorSettings settings, IntSupplier brokers) {
        String name = ShareCoordinators.TOPIC;
        return new InternalTopicCreation(
                creator,
                name,
                replicas(settings.topicReplicationFactor(), brokers),
                replicas -> new NewTopic(
                        name,
                        settings.topicPartitions(),
                        (short) replicas,
                        List.of(),
                        shareConfigs(settings, replicas)));
    }

    private static Map<String, String> shareConfigs(ShareCoordinatorSettings settings, int replicas) {
        return withMinInSync(
                settings.topicMinInSyncReplicas(),
                replicas,
                Map.of(
                        "cleanup.policy", "delete",
                        "compression.type", "producer",
                        "retention.bytes", "-1",
                        "retention.ms", "-1",
                        "segment.bytes", Integer.toString(settings.topicSegmentBytes())));
    }

    /**
     * The default is one less than the number of replicas, so that coordinators go on when one broker is lost. A default
     * of 1 is left out, since it would hide the cluster's own after the topic has got more replicas.
     */
    private static Map<String, String> withMinInSync(int configured, int replicas, Map<String, String> others) {
        Map<String, String> configs = new TreeMap<>(others);
        boolean isDefault = configured == ReplicaCounts.AS_MANY_AS_BROKERS;
        if (!isDefault || replicas > 2) {
            configs.put("min.insync.replicas", Integer.toString(isDefault ? replicas - 1 : configured));
        }
        return configs;
    }

    public String topic() {
        return name;
    }

    /**
     * Creates the topic, unless it exists. Then calls {@code done}, maybe on another thread. {@code done} gets the
     * error, or nothing after a success.
     */
    public void create(Consumer<Optional<ApiError>> done) {
        creator.create(new CreateTopics(List.of(topic.apply(replicas.getAsInt())), false), new CommandReply<>() {
            @Override
            public void done(List<CreateTopics.Outcome> outcomes) {
                if (outcomes.getFirst() instanceof CreateTopics.Failed failed
                        && failed.error().code() != ErrorCode.TOPIC_ALREADY_EXISTS) {
                    refused(failed.error());
                } else {
                    done.accept(Optional.empty());
                }
            }

            @Override
            public void refused(ApiError error) {
                if (!error.equals(logged.getAndSet(error))) {
                    LOG.warn("The internal topic {} cannot be created: {}", name, error);
                }
                done.accept(Optional.of(error));
            }
        });
    }
}
