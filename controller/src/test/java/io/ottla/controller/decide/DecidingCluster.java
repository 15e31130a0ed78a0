package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.FeatureRange;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A cluster in memory for tests of controller commands: decides a command and applies its records to an image, without
 * a log.
 */
public final class DecidingCluster {
    static final String CLUSTER_ID = "a-cluster";
    static final int EPOCH = 1;

    private final ImageBuilder builder = new ImageBuilder(ClusterImage.empty(CLUSTER_ID));
    private final Random random = new Random(42);
    private final FakeSessions sessions = new FakeSessions();
    private List<VersionedRecord> lastRecords = List.of();
    private TokenRules tokens = TokenRules.DISABLED;
    private MetadataBudget budget = new MetadataBudget(1, StateBudget.unlimited());
    private OptionalInt defaultReplicas = OptionalInt.of(1);
    private List<Integer> voters = List.of();
    private boolean heals;
    private boolean notesAbsentLogs = true;
    private long nextOffset;

    /** A cluster of the newest metadata.version, with eligible leader replicas. */
    public static DecidingCluster latest() {
        return at(MetadataVersion.HIGHEST, true);
    }

    /** A cluster of the newest metadata.version, without eligible leader replicas. */
    public static DecidingCluster withoutElr() {
        return at(MetadataVersion.HIGHEST, false);
    }

    public static DecidingCluster at(int metadataVersion, boolean elr) {
        DecidingCluster cluster = new DecidingCluster();
        cluster.apply(new FeatureLevelRecord().name(MetadataVersion.FEATURE).featureLevel((short) metadataVersion));
        if (elr) {
            cluster.apply(new FeatureLevelRecord()
                    .name("eligible.leader.replicas.version")
                    .featureLevel((short) 1));
        }
        return cluster;
    }

    /** Sets whether the brokers that register from now on report their logs. At first, they do not. */
    public DecidingCluster healing(boolean isOn) {
        heals = isOn;
        return this;
    }

    /** Lets the default number of replicas follow the brokers of a cluster with these voters. */
    public DecidingCluster countingBrokers(Integer... voterIds) {
        defaultReplicas = OptionalInt.empty();
        voters = List.of(voterIds);
        return this;
    }

    /** Limits the metadata, with node 1 as the controller. */
    public DecidingCluster within(StateBudget limited) {
        budget = new MetadataBudget(1, limited);
        return this;
    }

    /** If this is off, the brokers that heal register from now on as release 1.2.0 does. */
    public void notingAbsentLogs(boolean isOn) {
        notesAbsentLogs = isOn;
    }

    /** Registers and unfences brokers, each with one data folder. */
    public DecidingCluster withBrokers(int... ids) {
        for (int id : ids) {
            register(id);
            unfence(id);
        }
        return this;
    }

    /**
     * Creates a topic.
     *
     * @param partitions the replicas of each partition
     */
    public DecidingCluster withTopic(String name, List<List<Integer>> partitions) {
        List<CreateTopics.Assignment> assignments = new ArrayList<>();
        for (List<Integer> replicas : partitions) {
            assignments.add(new CreateTopics.Assignment(assignments.size(), replicas));
        }
        accept(new CreateTopics(
                List.of(new CreateTopics.NewTopic(name, -1, (short) -1, assignments, Map.of())), false));
        return this;
    }

    /** Sets a configuration directly, without a command. */
    public void setTopicConfig(String topic, String key, String value) {
        apply(new ConfigRecord()
                .resourceType(ConfigResource.Type.TOPIC.id())
                .resourceName(topic)
                .name(key)
                .value(value));
    }

    public long register(int id) {
        return accept(registration(id, new Uuid(7, id + 1000L * nextOffset)));
    }

    public RegisterBroker registration(int id, Uuid incarnation) {
        SortedMap<String, FeatureRange> features = new TreeMap<>(FeaturePolicy.CURRENT.supported());
        if (heals) {
            features.put(BrokerRegistration.HEALING_FEATURE, new FeatureRange((short) 0, (short) 1));
        }
        if (heals && notesAbsentLogs) {
            features.put(BrokerRegistration.ABSENT_LOGS_FEATURE, new FeatureRange((short) 0, (short) 1));
        }
        return new RegisterBroker(
                id,
                CLUSTER_ID,
                incarnation,
                List.of(new ListenerEndpoint("PLAINTEXT", "host" + id, 9092, (short) 0)),
                features,
                Optional.empty(),
                List.of(directory(id)),
                OptionalLong.empty());
    }

    public void unfence(int id) {
        accept(heartbeat(id, false, false));
    }

    public BrokerHeartbeat heartbeat(int id, boolean wantFence, boolean wantShutDown) {
        return new BrokerHeartbeat(
                id,
                image().nodes().broker(id).epoch(),
                nextOffset - 1,
                wantFence,
                wantShutDown,
                List.of(),
                Optional.empty(),
                Reach.UNTOLD);
    }

    public static Uuid directory(int brokerId) {
        return new Uuid(99, brokerId);
    }

    /** Decides the command, applies its records and returns the reply. Fails the test when the command is refused. */
    public <R> R accept(Command<R> command) {
        return switch (decide(command)) {
            case Decision.Accepted<R> accepted -> {
                for (VersionedRecord record : accepted.records()) {
                    apply(record.message());
                }
                lastRecords = accepted.records();
                accepted.sessions().forEach(change -> sessions.apply(change, nextOffset - 1));
                yield accepted.reply();
            }
            case Decision.Rejected<R> rejected ->
                throw new AssertionError(command.name() + " was refused: " + rejected.error());
        };
    }

    /** Decides the command and returns its error. Fails the test when the command is accepted. */
    public ApiError refuse(Command<?> command) {
        if (decide(command) instanceof Decision.Rejected<?> rejected) {
            return rejected.error();
        }
        throw new AssertionError(command.name() + " was accepted");
    }

    public ErrorCode refusalCode(Command<?> command) {
        return refuse(command).code();
    }

    public <R> Decision<R> decide(Command<R> command) {
        DecisionRules rules = new DecisionRules(
                1, true, 3, defaultReplicas, new FakeConfigRules(), FeaturePolicy.CURRENT, tokens, budget);
        return command.decide(new DecisionInput(
                image(),
                sessions.nowMs,
                nextOffset,
                new VoterFacts((short) 1, voters, List.of()),
                random,
                sessions,
                rules,
                Policy.NONE));
    }

    public void use(TokenRules rules) {
        tokens = rules;
    }

    public void apply(ApiMessage record) {
        builder.apply(record);
        builder.setApplied(new OffsetAndEpoch(nextOffset, EPOCH));
        budget.count(image());
        nextOffset++;
    }

    public ClusterImage image() {
        return builder.image();
    }

    public PartitionRegistration partition(String topic, int id) {
        return image().topics().partition(topic, id);
    }

    /** The records of the last accepted command. */
    public List<VersionedRecord> lastRecords() {
        return lastRecords;
    }

    public List<String> lastRecordNames() {
        return lastRecords.stream()
                .map(record -> record.message().getClass().getSimpleName())
                .toList();
    }

    public FakeSessions sessions() {
        return sessions;
    }

    public long nextOffset() {
        return nextOffset;
    }
}
