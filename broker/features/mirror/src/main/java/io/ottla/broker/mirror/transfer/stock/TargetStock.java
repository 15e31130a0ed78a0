package io.ottla.broker.mirror.transfer.stock;

import io.ottla.broker.mirror.transfer.LiveTopic;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import io.ottla.controller.access.Operation;
import io.ottla.controller.image.ConfigResource;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Takes stock at the cluster that gets a restore, and changes nothing. For one attempt.
 *
 * <p>Some gaps are obstacles: the restore would fail halfway, or applications would go wrong without an error. The restore
 * refuses until the operator accepts these. It only names the others.
 */
public final class TargetStock {
    private static final Set<String> STATES_WITHOUT_MEMBERS = Set.of("empty", "dead");
    private static final String OFFSETS_RETENTION = "offsets.retention.minutes";
    private static final String ADVICE_ON_RIGHTS = "Grant that, or log in as a super user by --command-config.";

    private static final String REGISTRY_KEY = "ottla.schemas.listener";

    private final BrokerCalls brokers;
    private final MissingRights rights;
    private final MetadataResponse metadata;
    private final Map<String, Uuid> topicIds;
    private final List<Gap> gaps = new ArrayList<>();
    private final List<Gap> obstacles = new ArrayList<>();

    /** The lowest of all brokers, if any group gets offsets. */
    private long offsetsRetentionMs = Long.MAX_VALUE;

    /**
     * A group that the restore changes.
     *
     * @param partitions those in which it gets offsets
     */
    public record Group(String id, boolean isShare, List<TopicPartition> partitions, boolean hasSettings) {}

    public TargetStock(BrokerCalls brokers) throws IOException {
        this.brokers = brokers;
        this.rights = new MissingRights(brokers);
        this.metadata = Topics.all(brokers);
        this.topicIds = Topics.ids(metadata);
    }

    public void add(Gap gap, boolean isObstacle) {
        gaps.add(gap);
        if (isObstacle) {
            obstacles.add(gap);
        }
    }

    /** True if the lack of the schemas would stop the restore. */
    public boolean needsSchemas(Set<String> accepted) {
        return obstacles.stream().anyMatch(gap -> isOfSchemas(gap) && !gap.isAmong(accepted));
    }

    /** Lets the restore only name the missing schemas, since its topics show no {@link SchemaSigns}. */
    public void doWithoutSchemas() {
        obstacles.removeIf(TargetStock::isOfSchemas);
    }

    private static boolean isOfSchemas(Gap gap) {
        return gap.is(Gap.Kind.TOPIC) && gap.subject().equals(SchemaTopic.NAME);
    }

    public boolean has(String topic) {
        return topicIds.containsKey(topic);
    }

    /**
     * Adds the gap of a needed topic, unless this cluster has that topic or a copy.
     *
     * @param id the topic's id at the source
     * @param mayRefuse false to only name it
     */
    public void checkNeeded(Gap gap, Uuid id, boolean mayRefuse) throws IOException {
        String name = gap.subject();
        boolean holdsState = NeededTopics.holdsState(name);
        if (!has(name)) {
            // The cluster may well have a topic that it hides.
            add(
                    gap,
                    mayRefuse
                            && holdsState
                            && rights.toDescribeTopics(List.of(name)).isEmpty());
        } else if (holdsState
                && !id.isZero()
                && !LiveTopic.idsWithOrigins(brokers, Map.of(name, topicIds.get(name)))
                        .contains(id)) {
            add(
                    gap.advising(
                            "This cluster has another topic of that name. If it has the same content, accept this gap. Otherwise use another cluster, or delete that topic unless it is needed. "
                                    + gap.advice()),
                    mayRefuse);
        }
    }

    /**
     * False if no registry here could give the ids of restored records to other schemas. Ottla's creates its topic for the
     * first schema, and others do so when they start.
     */
    public boolean mayHaveRegistry() throws IOException {
        List<ConfigResource> all = metadata.brokers().stream()
                .map(broker -> ConfigResource.broker(broker.nodeId()))
                .toList();
        return has(SchemaTopic.NAME)
                || Configs.describe(brokers, all, List.of(REGISTRY_KEY)).stream()
                        .anyMatch(reply ->
                                !reply.isOk() || !reply.value().entries().isEmpty());
    }

    /** Checks the rights on the cluster, and on the topics that the restore describes, reads and configures. */
    public void checkRights(Collection<String> described, Collection<String> read, Collection<String> configured)
            throws IOException {
        int onCluster = LastingException.check("describe the cluster", Nodes.registered(brokers, true))
                .clusterAuthorizedOperations();
        if ((onCluster & Operation.ALTER.bit()) == 0 && !configured.isEmpty()) {
            lackRight("Alter on the cluster");
        }
        lackRight("Describe", rights.toDescribeTopics(described));
        lackRight("Read", rights.toReadTopics(read));
        lackRight("AlterConfigs", rights.toAlterConfigs(ConfigResource.Type.TOPIC, configured));
    }

    private void lackRight(String right, Set<String> topics) {
        if (!topics.isEmpty()) {
            lackRight(right + " on these topics: " + Names.shown(topics));
        }
    }

    private void lackRight(String words) {
        add(Gap.Kind.RIGHTS.gap("", List.of(), "the user lacks " + words, ADVICE_ON_RIGHTS), true);
    }

    /** @param isOpen true for the topics of an earlier restore, in which a group keeps the offsets that it has */
    public void checkGroups(List<Group> groups, Predicate<String> isOpen) throws IOException {
        Map<String, Group> readers = new TreeMap<>();
        groups.stream().filter(group -> !group.partitions().isEmpty()).forEach(group -> readers.put(group.id(), group));
        rights.toReadGroups(readers.keySet())
                .forEach(id -> lackGroup(id, "gets no offsets, since the user lacks Read on it", ADVICE_ON_RIGHTS));
        rights.toAlterConfigs(
                        ConfigResource.Type.GROUP,
                        groups.stream()
                                .filter(Group::hasSettings)
                                .map(Group::id)
                                .toList())
                .forEach(id ->
                        lackGroup(id, "gets no settings, since the user lacks AlterConfigs on it", ADVICE_ON_RIGHTS));
        if (readers.isEmpty()) {
            return;
        }
        for (var broker : metadata.brokers()) {
            noteOffsetsRetention(broker.nodeId());
            for (Groups.Listed live :
                    LastingException.check("list the groups", Groups.list(brokers, broker.nodeId()))) {
                Group group = readers.get(live.id());
                if (group != null && group.isShare() != live.isShare()) {
                    lackGroup(live.id(), "is of another type here, and so takes no offsets", "Delete the group here.");
                } else if (group != null
                        && !STATES_WITHOUT_MEMBERS.contains(live.state().toLowerCase(Locale.ROOT))
                        && needsOffsets(group, broker.nodeId(), isOpen)) {
                    lackGroup(
                            live.id(),
                            "has members, and so takes no offsets",
                            "Stop its consumers. One that was killed counts until its session ends.");
                }
            }
        }
    }

    private void noteOffsetsRetention(int brokerId) throws IOException {
        for (var reply :
                Configs.describe(brokers, List.of(ConfigResource.broker(brokerId)), List.of(OFFSETS_RETENTION))) {
            String minutes = reply.value().values().get(OFFSETS_RETENTION);
            if (minutes != null) {
                offsetsRetentionMs = Math.min(offsetsRetentionMs, 60_000 * Long.parseLong(minutes.strip()));
            }
        }
    }

    private boolean needsOffsets(Group group, int coordinator, Predicate<String> isOpen) throws IOException {
        record Place(Uuid topicId, int partition) {}
        var live = new GroupOffsets(brokers, coordinator, group.id(), group.isShare());
        Set<Place> present = LastingException.check("read offsets", live.read(false)).stream()
                .filter(offset -> offset.next() >= 0)
                .map(offset -> new Place(offset.topicId(), offset.partition().partition()))
                .collect(Collectors.toSet());
        return group.partitions().stream()
                .anyMatch(name -> !isOpen.test(name.topic())
                        || !present.contains(new Place(topicIds.get(name.topic()), name.partition())));
    }

    private void lackGroup(String id, String trouble, String advice) {
        add(Gap.Kind.GROUP.gap(id, List.of(), "the group " + Words.name(id) + " " + trouble, advice), true);
    }

    /** @param users those with a password at the source */
    public void checkUsers(List<String> users) throws IOException {
        if (!users.isEmpty()) {
            Set<String> here = ScramCredentials.all(brokers).value().keySet();
            users.stream()
                    .filter(user -> !here.contains(user))
                    .forEach(user -> add(missingUser(user, List.of()), false));
        }
    }

    public static Gap missingUser(String user, Collection<String> concerned) {
        return Gap.Kind.USER.gap(
                user,
                concerned,
                "the user " + user + " has a password for SCRAM at the source, and none here",
                "Passwords cannot be copied. Create the user here.");
    }

    /** Tells all gaps, and refuses if an obstacle is not accepted. */
    public void settle(Set<String> accepted, Consumer<String> say) throws LastingException {
        GapLines.OF_RESTORE.all(gaps, accepted).forEach(say);
        if (offsetsRetentionMs < TimeToRead.MAX_MS) {
            say.accept("Warning: by " + OFFSETS_RETENTION + ", groups without members lose their offsets after "
                    + Words.span(offsetsRetentionMs)
                    + " here. If their consumers start later, repeat this command first.");
        }
        List<Gap> open =
                obstacles.stream().filter(gap -> !gap.isAmong(accepted)).toList();
        if (!open.isEmpty()) {
            throw GapLines.refusal(open, "Nothing was changed.");
        }
    }

    public List<Gap> gaps() {
        return List.copyOf(gaps);
    }

    /** The groups that cannot be restored. */
    public Set<String> leftGroups() {
        return obstacles.stream()
                .filter(gap -> gap.is(Gap.Kind.GROUP))
                .map(Gap::subject)
                .collect(Collectors.toSet());
    }
}
