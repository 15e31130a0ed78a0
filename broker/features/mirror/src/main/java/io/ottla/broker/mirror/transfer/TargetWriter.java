package io.ottla.broker.mirror.transfer;

import io.ottla.broker.api.topic.RestoreField;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.GroupOffsets.Offset;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Words;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.TopicKeyTable;
import io.ottla.controller.decide.RestoreTopic;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.CreateTopicsResponse.CreatableTopicResult;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Creates topics, and stores the offsets and settings of groups, for mirrors and both restores. For one thread. */
public final class TargetWriter {

    private static final String MIN_IN_SYNC = "min.insync.replicas";

    /** The offsets of one request become one batch, which must fit into the cluster's {@code message.max.bytes}. */
    private static final int COMMIT_BYTES_MAX = 128 << 10;

    private final BrokerCalls brokers;
    private final int timeoutMs;

    /** The defaults for topics of each broker. Null until a topic needs them. */
    private List<Map<String, String>> defaultsHere;

    private final Map<Integer, String> minInSyncByReplicas = new HashMap<>();

    /** The replicas that a new topic gets here. 0 until the controller has told them. */
    private int defaultReplicas;

    /** A topic that the controller has agreed to create. */
    public record Plan(Topics.NewTopic topic, RestoreTopic.Origin origin, List<Adjustment> adjustments) {}

    /** Decides whether a wanted offset replaces the group's own, which is -1 if it has none. */
    public interface OffsetRule {
        OffsetRule ALWAYS = (wanted, own) -> true;
        OffsetRule ONLY_MISSING = (wanted, own) -> own < 0;

        boolean replaces(Offset wanted, long own);
    }

    /** The result of {@link #storeOffsets}. Both cases have the group's own offsets. */
    public sealed interface Outcome {
        /** Returns the result, or tells the user to stop the group. */
        default Stored orThrow() throws LastingException {
            return switch (this) {
                case Stored stored -> stored;
                case HasMembers busy ->
                    throw new LastingException("it has members; stop its consumers, and repeat the command");
            };
        }
    }

    public record Stored(List<Offset> written, Map<TopicPartition, Long> own) implements Outcome {}

    public record HasMembers(List<Offset> refused, Map<TopicPartition, Long> own) implements Outcome {}

    /** @param timeoutMs the time for which the controller may let a request wait */
    public TargetWriter(BrokerCalls brokers, int timeoutMs) {
        this.brokers = brokers;
        this.timeoutMs = timeoutMs;
    }

    /** Finds the form in which the cluster takes a topic, and changes nothing. Empty if the topic exists. */
    public Optional<Plan> plan(CarriedTopic topic) throws IOException {
        List<Adjustment> adjustments = new ArrayList<>();
        int replicas = Math.max(topic.replicas(), defaultReplicas(topic));
        Map<String, String> settings = settingsOf(topic, replicas, adjustments);
        boolean needsTiering = topic.required().keySet().stream().anyMatch(TargetWriter::isOfTiering);
        while (true) {
            var asked = new Topics.NewTopic(topic.name(), topic.partitions(), replicas, settings);
            Reply<CreatableTopicResult> reply = send(asked, topic.origin(), true);
            // Only the controller knows which brokers are cordoned, also of those that are down.
            if (reply.error() == ErrorCode.INVALID_REPLICATION_FACTOR && replicas > 1) {
                replicas--;
            } else if (reply.error() == ErrorCode.INVALID_CONFIG
                    && !needsTiering
                    && settings.keySet().removeIf(TargetWriter::isOfTiering)) {
                adjustments.add(new Adjustment.TieringDropped());
            } else {
                if (replicas < topic.replicas()) {
                    adjustments.add(new Adjustment.FewerReplicas(topic.replicas(), replicas));
                    lowerMinInSync(replicas, settings, adjustments);
                }
                var planned = new Topics.NewTopic(topic.name(), topic.partitions(), replicas, settings);
                return accepted(reply).map(any -> new Plan(planned, topic.origin(), adjustments));
            }
        }
    }

    /** A copy gets at least the replicas of any new topic, as when it comes from a single node to a cluster. */
    private int defaultReplicas(CarriedTopic topic) throws IOException {
        if (defaultReplicas == 0) {
            var reply = send(new Topics.NewTopic(topic.name(), 1, -1, Map.of()), topic.origin(), true);
            // A default that exceeds the brokers leaves the topic its own number.
            defaultReplicas = reply.isOk() ? reply.value().replicationFactor() : 0;
        }
        return defaultReplicas;
    }

    /** Returns the topic's id. Empty if the topic exists, as after an attempt whose answer was lost. */
    public Optional<Uuid> create(Plan plan) throws IOException {
        return accepted(send(plan.topic(), plan.origin(), false)).map(CreatableTopicResult::topicId);
    }

    private static void lowerMinInSync(int replicas, Map<String, String> settings, List<Adjustment> adjustments) {
        if (Integer.parseInt(settings.getOrDefault(MIN_IN_SYNC, "1").strip()) > replicas) {
            String former = settings.put(MIN_IN_SYNC, Integer.toString(replicas));
            adjustments.remove(new Adjustment.DefaultKept(MIN_IN_SYNC, former));
            adjustments.add(new Adjustment.FewerInSync(replicas));
        }
    }

    private static boolean isOfTiering(String key) {
        return TopicKeyTable.TIERING.has(key) || TopicKeyTable.LOCAL_RETENTION.has(key);
    }

    private Map<String, String> settingsOf(CarriedTopic topic, int replicas, List<Adjustment> adjustments)
            throws IOException {
        Map<String, String> settings = new TreeMap<>(topic.settings().own());
        settings.putAll(topic.required());
        for (var left : List.of(topic.settings().dropped(), topic.settings().local())) {
            left.forEach((key, value) -> adjustments.add(new Adjustment.SettingDropped(key, value)));
        }
        for (String key : topic.settings().defaults().keySet()) {
            String former = topic.settings().defaults().get(key);
            if (!settings.containsKey(key)
                    && defaultsHere(topic).stream().anyMatch(here -> TopicKeyTable.needs(key, former, here.get(key)))
                    && !(key.equals(MIN_IN_SYNC) && isRaisedTo(former, topic, replicas))) {
                settings.put(key, former);
                adjustments.add(new Adjustment.DefaultKept(key, former));
            }
        }
        return settings;
    }

    /** True if the cluster raises the brokers' minimum of in-sync replicas that far, as it does for three replicas. */
    private boolean isRaisedTo(String minimum, CarriedTopic topic, int replicas) throws IOException {
        String raised = defaultMinInSync(topic, replicas);
        return raised != null
                && !raised.equals(defaultMinInSync(topic, 1))
                && !TopicKeyTable.needs(MIN_IN_SYNC, minimum, raised);
    }

    /** Null if the controller refuses so many replicas, or hides the settings of new topics. */
    private String defaultMinInSync(CarriedTopic topic, int replicas) throws IOException {
        if (!minInSyncByReplicas.containsKey(replicas)) {
            minInSyncByReplicas.put(
                    replicas, controllersDefaults(topic, replicas).get(MIN_IN_SYNC));
        }
        return minInSyncByReplicas.get(replicas);
    }

    /** The settings that the controller gives to a new topic with so many replicas. */
    private Map<String, String> controllersDefaults(CarriedTopic topic, int replicas) throws IOException {
        var bare = send(new Topics.NewTopic(topic.name(), 1, replicas, Map.of()), topic.origin(), true)
                .value();
        Map<String, String> defaults = new HashMap<>();
        Stream.ofNullable(bare.configs())
                .flatMap(List::stream)
                .forEach(each -> defaults.put(each.name(), each.value()));
        return defaults;
    }

    /** Each broker has its own file. If the user may read none, the controller's values count, or else all differ. */
    private List<Map<String, String>> defaultsHere(CarriedTopic topic) throws IOException {
        if (defaultsHere == null) {
            Map<String, String> ofController = controllersDefaults(topic, 1);
            List<Map<String, String>> all = new ArrayList<>();
            for (var broker : Topics.none(brokers).brokers()) {
                Configs.describe(brokers, List.of(ConfigResource.broker(broker.nodeId())), null).stream()
                        .filter(Reply::isOk)
                        .forEach(told -> all.add(BrokerConfigs.of(told.value().values())
                                .topicValues(Map.of())
                                .texts()));
            }
            defaultsHere = all.isEmpty() ? List.of(ofController) : all;
        }
        return defaultsHere;
    }

    private Reply<CreatableTopicResult> send(Topics.NewTopic topic, RestoreTopic.Origin origin, boolean validateOnly)
            throws IOException {
        var request = new RestoreField(origin, topic.partitions()).requestFor(topic.toMessage());
        var reply = Topics.create(brokers, request.validateOnly(validateOnly).timeoutMs(timeoutMs));
        if (reply.error() == ErrorCode.INVALID_PARTITIONS) {
            throw new LastingException(
                    "the active controller cannot restore topics; run this version of Ottla on all nodes");
        }
        if (reply.error().isRetriable()) {
            LastingException.check("create the topic " + topic.name(), reply);
        }
        return reply;
    }

    private static Optional<CreatableTopicResult> accepted(Reply<CreatableTopicResult> reply) throws IOException {
        return reply.error() == ErrorCode.TOPIC_ALREADY_EXISTS
                ? Optional.empty()
                : Optional.of(LastingException.check(
                        "create the topic " + reply.value().name(), reply));
    }

    /**
     * Stores the offsets that the rule chooses, and reads them back.
     *
     * @param wanted each has its topic's name, and the id that it has here
     */
    public Outcome storeOffsets(String groupId, boolean isShare, List<Offset> wanted, OffsetRule rule)
            throws IOException {
        int coordinator =
                LastingException.check("find the group's coordinator", Groups.coordinatorOf(brokers, groupId));
        var group = new GroupOffsets(brokers, coordinator, groupId, isShare);
        Map<TopicPartition, Long> before = offsetsOf(group, wanted);
        List<Offset> due = wanted.stream()
                .filter(each -> rule.replaces(each, before.get(each.partition())))
                .toList();
        for (List<Offset> some : Parts.ofWeight(COMMIT_BYTES_MAX, due, each -> bytesOf(groupId, each))) {
            GroupOffsets.Stored stored = group.store(some);
            if (stored.hasMembers()) {
                return new HasMembers(due, before);
            }
            LastingException.check("set offsets", stored.whole());
            for (Reply<Void> reply : stored.partitions()) {
                LastingException.check("set offsets", reply);
            }
        }
        Map<TopicPartition, Long> after = due.isEmpty() ? before : offsetsOf(group, wanted);
        if (due.stream().anyMatch(each -> after.get(each.partition()) != each.next())) {
            throw new IOException("the group " + Words.name(groupId) + " does not keep its offsets");
        }
        return new Stored(due, after);
    }

    /** An upper bound for the offset's record. A character takes up to three bytes. */
    private static long bytesOf(String groupId, Offset offset) {
        return 100 + 3L * (groupId + offset.partition().topic() + offset.metadata()).length();
    }

    /** Has -1 where the group has no offset, or only one in a deleted topic of that name. */
    private static Map<TopicPartition, Long> offsetsOf(GroupOffsets group, List<Offset> wanted) throws IOException {
        Map<Uuid, String> names = new HashMap<>();
        Map<TopicPartition, Long> own = new HashMap<>();
        for (Offset offset : wanted) {
            names.put(offset.topicId(), offset.partition().topic());
            own.put(offset.partition(), -1L);
        }
        Reply<List<Offset>> reply = group.read(false);
        if (reply.error() != ErrorCode.GROUP_ID_NOT_FOUND) {
            LastingException.check("read offsets", reply).stream()
                    .filter(each -> each.topicId().isZero() || names.containsKey(each.topicId()))
                    .forEach(each -> each.named(names::get).ifPresent(name -> own.replace(name, each.next())));
        }
        return own;
    }

    /** Changes a group's settings, and returns the reason for each refused key. The others arrive all the same. */
    public Map<String, String> storeSettings(String groupId, List<AlterableConfig> edits) throws IOException {
        Map<String, String> refused = new TreeMap<>();
        if (edits.isEmpty() || refusalOf(groupId, edits).isEmpty()) {
            return refused;
        }
        for (AlterableConfig edit : edits) {
            refusalOf(groupId, List.of(edit)).ifPresent(reason -> refused.put(edit.name(), reason));
        }
        // A value may be valid only together with one that has arrived by now.
        var left =
                edits.stream().filter(edit -> refused.containsKey(edit.name())).toList();
        return left.size() < edits.size() ? storeSettings(groupId, left) : refused;
    }

    private Optional<String> refusalOf(String groupId, List<AlterableConfig> edits) throws IOException {
        Reply<Void> reply =
                Configs.change(brokers, new ConfigResource(ConfigResource.Type.GROUP, groupId), edits, false);
        if (reply.error().isRetriable()) {
            LastingException.check("change the settings of the group " + Words.name(groupId), reply);
        }
        return reply.isOk() ? Optional.empty() : Optional.of(reply.reason());
    }
}
