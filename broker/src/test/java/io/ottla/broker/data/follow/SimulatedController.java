package io.ottla.broker.data.follow;

import io.ottla.controller.ControllerSettings;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.KnownConfigRules;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.DecisionRules;
import io.ottla.controller.decide.DeleteTopics;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.FenceLostBroker;
import io.ottla.controller.decide.FenceStaleBroker;
import io.ottla.controller.decide.TokenRules;
import io.ottla.controller.decide.VoterFacts;
import io.ottla.controller.decide.partition.AlterPartitionReassignments;
import io.ottla.controller.decide.partition.ElectLeaders;
import io.ottla.controller.driver.BrokerSessions;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The active controller of a {@link SimulatedCluster}. It decides with the code of the real controller. The brokers
 * read its records. Used by the test's thread only.
 *
 * <pre>
 *   decides and commits ──cutOff──► decides, but commits and answers nothing ──takeOver──► decides and commits
 * </pre>
 *
 * <p>The controller that takes over has all committed records. It may also have records that its predecessor wrote but
 * could not commit.
 */
final class SimulatedController {
    static final String CLUSTER_ID = "cluster-of-the-test";

    private static final long SESSION_MS = 300;
    private static final int NO_BROKER = -1;

    private final ImageBuilder builder = new ImageBuilder(ClusterImage.empty(CLUSTER_ID));
    private final List<ApiMessage> log = new ArrayList<>();
    private final Set<Uuid> deletedTopics = new HashSet<>();
    private BrokerSessions sessions = new BrokerSessions(NO_BROKER, new ControllerSettings.Sessions(SESSION_MS, false));
    /** The decisions since the controller was cut off; empty while it is not. */
    private Optional<Uncommitted> uncommitted = Optional.empty();

    private final DecisionRules rules = new DecisionRules(
            100,
            1,
            (short) 1,
            new KnownConfigRules(BrokerConfigs.of(Map.of())),
            FeaturePolicy.CURRENT,
            TokenRules.DISABLED);
    private final Random random;
    private final LongSupplier clockMs;

    /** @param decisions the records of each decision */
    private record Uncommitted(ImageBuilder builder, List<List<VersionedRecord>> decisions) {}

    /** @param elr whether the cluster uses eligible leader replicas (KIP-966) */
    SimulatedController(Random random, LongSupplier clockMs, boolean elr) {
        this.random = random;
        this.clockMs = clockMs;
        apply(new FeatureLevelRecord().name(MetadataVersion.FEATURE).featureLevel(MetadataVersion.HIGHEST));
        apply(new FeatureLevelRecord().name("transaction.version").featureLevel((short) 2));
        if (elr) {
            apply(new FeatureLevelRecord()
                    .name("eligible.leader.replicas.version")
                    .featureLevel((short) 1));
        }
    }

    private void apply(ApiMessage record) {
        builder.apply(record);
        builder.setApplied(new OffsetAndEpoch(log.size(), 1));
        log.add(record);
    }

    /** The image of all committed decisions. */
    ClusterImage image() {
        return builder.image();
    }

    /** The records of all committed decisions. */
    List<ApiMessage> log() {
        return log;
    }

    Set<Uuid> deletedTopics() {
        return deletedTopics;
    }

    /** Decides a command, and returns the answer. Returns empty while the controller is cut off. */
    <R> Optional<Decision<R>> decide(Command<R> command) {
        Decision<R> decision = command.decide(new DecisionInput(
                newest(), clockMs.getAsLong(), nextOffset(), VoterFacts.DYNAMIC, random, sessions, rules));
        if (decision instanceof Decision.Accepted<R> accepted) {
            if (uncommitted.isPresent()) {
                uncommitted.get().decisions().add(accepted.records());
                accepted.records().forEach(record -> uncommitted.get().builder().apply(record.message()));
            } else {
                accepted.records().forEach(record -> apply(record.message()));
            }
            accepted.sessions().forEach(change -> sessions.apply(change, nextOffset() - 1, clockMs.getAsLong()));
        }
        return uncommitted.isPresent() ? Optional.empty() : Optional.of(decision);
    }

    /** The image that the next decision rests on. */
    private ClusterImage newest() {
        return uncommitted.isPresent() ? uncommitted.get().builder().image() : image();
    }

    private long nextOffset() {
        int more = uncommitted.isEmpty()
                ? 0
                : uncommitted.get().decisions().stream().mapToInt(List::size).sum();
        return (long) log.size() + more;
    }

    /** Cuts the controller off from the majority of its quorum. The controller does not notice. */
    void cutOff() {
        if (uncommitted.isEmpty()) {
            uncommitted = Optional.of(new Uncommitted(builder.copy(), new ArrayList<>()));
        }
    }

    boolean isCutOff() {
        return uncommitted.isPresent();
    }

    /** Replaces a controller that is cut off. */
    void takeOver() {
        if (uncommitted.isPresent()) {
            List<List<VersionedRecord>> decisions = uncommitted.get().decisions();
            uncommitted = Optional.empty();
            for (List<VersionedRecord> records : decisions.subList(0, random.nextInt(decisions.size() + 1))) {
                records.forEach(record -> apply(record.message()));
            }
            sessions = new BrokerSessions(NO_BROKER, new ControllerSettings.Sessions(SESSION_MS, false));
            sessions.activate(image(), clockMs.getAsLong());
        }
    }

    /** Fences the brokers that were not heard from for too long. */
    void fenceLost() {
        for (BrokerRegistration broker : newest().nodes().allBrokers()) {
            if (!broker.fenced() && !sessions.isValid(broker.id(), broker.epoch(), clockMs.getAsLong())) {
                decide(new FenceStaleBroker(broker.id(), broker.epoch()));
            }
        }
    }

    /** Fences a broker at once, since its process has ended. */
    void fence(int brokerId) {
        decide(new FenceLostBroker(brokerId, image().nodes().broker(brokerId).epoch()));
    }

    /** Creates a topic and returns its id. The controller must not be cut off. */
    Uuid createTopic(String name, List<List<Integer>> replicas, Map<String, String> configs) {
        List<CreateTopics.Assignment> assignments = new ArrayList<>();
        for (List<Integer> brokers : replicas) {
            assignments.add(new CreateTopics.Assignment(assignments.size(), brokers));
        }
        decide(new CreateTopics(List.of(new CreateTopics.NewTopic(name, -1, (short) -1, assignments, configs)), false));
        return image().topics().topic(name).id();
    }

    void deleteTopic(Uuid id) {
        decide(new DeleteTopics(List.of(new DeleteTopics.ById(id))));
        deletedTopics.add(id);
    }

    /** Gives a partition these replicas. The first is the preferred leader, and is elected if it is in sync. */
    void reassign(String topic, int partition, List<Integer> replicas) {
        decide(new AlterPartitionReassignments(
                List.of(new AlterPartitionReassignments.Target(topic, partition, Optional.of(replicas))), false));
        decide(new ElectLeaders(
                ElectLeaders.Kind.PREFERRED, Optional.of(List.of(new ElectLeaders.Wanted(topic, List.of(partition))))));
    }
}
