package io.ottla.broker.provision;

import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.peer.client.Reassignments;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.peer.client.TeamReport;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.provision.format.Export;
import io.ottla.broker.provision.plan.AclRisks;
import io.ottla.broker.provision.plan.Alteration;
import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.plan.Found;
import io.ottla.broker.provision.plan.Leftovers;
import io.ottla.broker.provision.plan.NeededMechanisms;
import io.ottla.broker.provision.plan.Plan;
import io.ottla.broker.provision.plan.Problem;
import io.ottla.broker.security.acl.StandingField;
import io.ottla.controller.access.Acl;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigType;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.AutoMinInSync;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.team.Teams;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads a cluster's state in few requests. It leaves out the parts that nothing declares, which need further rights. */
public final class Survey {
    private static final Set<ErrorCode> DENIALS = EnumSet.of(
            ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
            ErrorCode.TOPIC_AUTHORIZATION_FAILED,
            ErrorCode.GROUP_AUTHORIZATION_FAILED);

    private final BrokerCalls brokers;

    public Survey(BrokerCalls brokers) {
        this.brokers = brokers;
    }

    /** Returns {@link Plan#toMatch}, with the risks of its ACLs for the user who asks. */
    public Plan planToMatch(Declared declared, NeededMechanisms needed) throws IOException {
        Found found = toMatch(declared);
        Plan plan = needed.addTo(Plan.toMatch(declared, found), found);
        if (plan.changes().stream().noneMatch(Change.OfAcl.class::isInstance)) {
            return plan;
        }
        AclRisks risks = new AclRisks(plan, found.acls());
        List<Problem> refusals = refusalsOfHosts(plan);
        // Only Ottla's own authorizer tells a standing. Any other may have its own rules for hosts.
        return StandingField.in(Nodes.ownFields(brokers, List.of(StandingField.question())))
                .map(author -> risks.asHarms(author).withErrors(refusals))
                .orElseGet(() -> risks.asNotes()
                        .withNotes(refusals.stream()
                                .map(refusal -> "the authorizer may refuse or ignore an ACL: " + refusal.text())
                                .distinct()
                                .toList()));
    }

    public Plan planToAlter(Alteration alteration) throws IOException {
        return alteration.plan(toMatch(alteration.names()));
    }

    private List<Problem> refusalsOfHosts(Plan plan) throws IOException {
        Map<Acl, String> places = new LinkedHashMap<>();
        for (Change change : plan.changes()) {
            if (change instanceof Change.AddAcl addition) {
                places.put(addition.acl(), addition.place());
            }
        }
        return Acls.refusalsOfHosts(brokers, places.keySet()).entrySet().stream()
                .map(refusal -> new Problem(places.get(refusal.getKey()), refusal.getValue(), false))
                .distinct()
                .toList();
    }

    /** @param unread gets a note if a broker does not tell its listeners' mechanisms */
    public NeededMechanisms mechanisms(Declared declared, Consumer<String> unread) throws IOException {
        if (declared.users().stream().noneMatch(Declared.User::usesScram)) {
            return NeededMechanisms.DECLARED;
        }
        Optional<NeededMechanisms> told = Topics.named(brokers, List.of()).brokers().stream()
                .findFirst()
                .flatMap(broker -> mechanismsAt(broker.nodeId()));
        if (told.isEmpty()) {
            unread.accept("new passwords are only for SCRAM-SHA-512, since the listeners' mechanisms are unknown;"
                    + " reading them needs DescribeConfigs on the cluster");
        }
        return told.orElse(NeededMechanisms.DECLARED);
    }

    private Optional<NeededMechanisms> mechanismsAt(int brokerId) {
        try {
            return Configs.describe(brokers, List.of(ConfigResource.broker(brokerId)), null).stream()
                    .filter(Reply::isOk)
                    .findFirst()
                    .map(reply -> NeededMechanisms.of(reply.value().values()));
        } catch (IOException untold) {
            return Optional.empty();
        }
    }

    /** @param unread gets a note for each part that the cluster does not tell, since a plan needs no right to it */
    public Leftovers leftovers(Declared declared, Consumer<String> unread) throws IOException {
        if (declared.users().isEmpty()) {
            return new Leftovers(declared, new Found(Map.of(), Map.of(), Map.of(), List.of(), Map.of(), Map.of()));
        }
        return new Leftovers(
                declared,
                new Found(
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        ifTold(Acls.all(brokers), List.of(), "ACLs", unread),
                        ifTold(Quotas.all(brokers), Map.of(), "quotas", unread),
                        ifTold(ScramCredentials.all(brokers), Map.of(), "passwords", unread)));
    }

    private static <T> T ifTold(Reply<? extends T> reply, T otherwise, String what, Consumer<String> unread) {
        if (!reply.isOk() && reply.error() != ErrorCode.SECURITY_DISABLED) {
            unread.accept("did not look for the " + what + " of former logins: " + reply.reason());
        }
        return reply.isOk() ? reply.value() : otherwise;
    }

    private Found toMatch(Declared declared) throws IOException {
        MetadataResponse metadata = metadataOf(declared);
        Map<String, Found.Topic> topics = described(existing(metadata), name -> false);
        return withUsersAndGroups(declared, topics, topics.isEmpty() ? Map.of() : topicDefaults(metadata));
    }

    /** Reads what {@link Plan#toAdd} needs. Topics come without their settings. */
    Found toAdd(Declared declared) throws IOException {
        Map<String, Found.Topic> topics = new TreeMap<>();
        for (MetadataResponseTopic topic : existing(metadataOf(declared))) {
            topics.put(
                    topic.name(),
                    new Found.Topic(topic.partitions().size(), replicas(topic, Map.of()), Map.of(), Map.of()));
        }
        return withUsersAndGroups(declared, topics, Map.of());
    }

    /** Returns the topics that the user may see, and nothing else. */
    public Export exportTopics(Consumer<String> hidden) throws IOException {
        return exportWith(Map.of(), List.of(), Map.of(), Teams.NONE, hidden);
    }

    /** @param hidden gets each part that the user may not read, with the right that it needs */
    public Export exportAll(Consumer<String> hidden) throws IOException {
        List<String> ids = listsGroups()
                ? ifAllowed(
                                Configs.configuredGroups(brokers),
                                "the list of groups with settings",
                                "DescribeConfigs",
                                hidden)
                        .orElse(List.of())
                : List.of();
        Set<String> undescribed = new TreeSet<>();
        var groups = groups(ids, undescribed::add);
        undescribed.forEach(id -> hidden.accept(hiddenSettings("group " + id)));
        Reply<List<Acl>> acls = Acls.all(brokers);
        TeamReport teams = TeamReport.ask(brokers, TeamReport.Detail.LIMITS).orElse(TeamReport.EMPTY);
        if (!teams.isComplete()) {
            hidden.accept("the other teams, for lack of DescribeConfigs on the cluster");
        }
        return exportWith(
                groups,
                acls.error() == ErrorCode.SECURITY_DISABLED
                        ? List.of()
                        : ifAllowed(acls, "the ACLs", "Describe", hidden).orElse(List.of()),
                Survey.<Map<Entity, Map<String, Double>>>ifAllowed(
                                Quotas.all(brokers), "the quotas", "DescribeConfigs", hidden)
                        .orElse(Map.of()),
                Teams.of(teams.teams()),
                hidden);
    }

    private Export exportWith(
            Map<String, Found.Group> groups,
            List<Acl> acls,
            Map<Entity, Map<String, Double>> quotas,
            Teams teams,
            Consumer<String> hidden)
            throws IOException {
        List<MetadataResponseTopic> topics = existing(Topics.all(brokers));
        topics.removeIf(topic -> topic.isInternal() || TopicNames.isKeptByBrokers(topic.name()));
        Set<String> undescribed = new TreeSet<>();
        Found found = new Found(described(topics, undescribed::add), Map.of(), groups, acls, quotas, Map.of(), teams);
        undescribed.forEach(name -> hidden.accept(hiddenSettings("topic " + name)));
        return new Export(found, undescribed);
    }

    private static String hiddenSettings(String resource) {
        return "the settings of the " + resource + ", for lack of DescribeConfigs on it";
    }

    private static <T> Optional<T> ifAllowed(
            Reply<? extends T> reply, String what, String right, Consumer<String> hidden) throws IOException {
        if (DENIALS.contains(reply.error())) {
            hidden.accept(what + ", for lack of " + right + " on the cluster");
            return Optional.empty();
        }
        return Optional.of(valueOf(reply, what));
    }

    private Found withUsersAndGroups(Declared declared, Map<String, Found.Topic> topics, Map<String, String> defaults)
            throws IOException {
        List<Declared.User> users = declared.users();
        return new Found(
                topics,
                defaults,
                groups(declared.groups().stream().map(Declared.Group::name).toList(), id -> false),
                declared.hasAcls() ? acls() : List.of(),
                users.stream().anyMatch(user -> user.quotas().isPresent()) ? quotas() : Map.of(),
                users.stream().anyMatch(Declared.User::usesScram) ? scramUsers() : Map.of(),
                declared.teams().isEmpty() ? Teams.NONE : teams());
    }

    private Teams teams() throws IOException {
        return Teams.of(TeamReport.require(brokers, TeamReport.Detail.LIMITS).teams());
    }

    private MetadataResponse metadataOf(Declared declared) throws IOException {
        return Topics.named(
                brokers, declared.topics().stream().map(Declared.Topic::name).toList());
    }

    private static List<MetadataResponseTopic> existing(MetadataResponse metadata) throws IOException {
        List<MetadataResponseTopic> topics = new ArrayList<>();
        for (MetadataResponseTopic topic : metadata.topics()) {
            if (topic.errorCode() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()) {
                topics.add(valueOf(Reply.of(topic, topic.errorCode(), null), "the topic " + topic.name()));
            }
        }
        return topics;
    }

    private Map<String, Found.Topic> described(List<MetadataResponseTopic> topics, Predicate<String> acceptsDenial)
            throws IOException {
        if (topics.isEmpty()) {
            return Map.of();
        }
        // A user who may not see the moves gets none.
        var moves = Reassignments.ongoing(brokers, Steps.TIMEOUT_MS).value();
        var settings = settings(
                ConfigResource.Type.TOPIC,
                topics.stream().map(MetadataResponseTopic::name).toList(),
                acceptsDenial);
        var defaults = ottlasDefaults(
                brokers, topics.stream().map(MetadataResponseTopic::name).toList());
        Map<String, Found.Topic> found = new TreeMap<>();
        for (MetadataResponseTopic topic : topics) {
            Configs.Described all = settings.get(topic.name());
            var inherited = all.values(entry -> !all.isOwn(entry) && Found.GUARDED_KEYS.contains(entry.name()));
            inherited.putAll(defaults.getOrDefault(topic.name(), Map.of()));
            found.put(
                    topic.name(),
                    new Found.Topic(
                            topic.partitions().size(), replicas(topic, moves), all.values(all::isOwn), inherited));
        }
        return Collections.unmodifiableMap(found);
    }

    /**
     * Asks the topics for the defaults that a broker's description lacks: the minimum follows a topic's replicas, and
     * the fsync is told only to a client that names its key.
     */
    static Map<String, Map<String, String>> ottlasDefaults(BrokerCalls brokers, List<String> topics)
            throws IOException {
        Map<String, Map<String, String>> inherited = new HashMap<>();
        var resources = topics.stream().map(ConfigResource::topic).toList();
        var keys = List.of(OttlaConfigKeys.ACKS_ALL_FLUSH, AutoMinInSync.KAFKAS_KEY);
        for (var reply : Configs.withSynonyms(brokers, resources, keys)) {
            inherited.put(reply.value().resource().name(), reply.value().inherited());
        }
        return inherited;
    }

    /** A partition that is being moved lists both its old and its new replicas. Only the new ones count. */
    static SortedSet<Integer> replicas(
            MetadataResponseTopic topic, Map<TopicPartition, OngoingPartitionReassignment> moves) {
        SortedSet<Integer> counts = new TreeSet<>();
        for (var partition : topic.partitions()) {
            var move = moves.get(new TopicPartition(topic.name(), partition.partitionIndex()));
            counts.add(
                    move == null
                            ? partition.replicaNodes().size()
                            : move.replicas().size() - move.removingReplicas().size());
        }
        return counts;
    }

    /** Asks a broker, since the synonyms in a topic's description lack a retention in hours or minutes. */
    Map<String, String> topicDefaults(MetadataResponse metadata) {
        return metadata.brokers().stream()
                .findFirst()
                .map(broker -> defaultsAt(broker.nodeId()))
                .orElse(Map.of());
    }

    /** Leaves out those that the broker does not tell. Each reset of such a key then counts as harmful. */
    private Map<String, String> defaultsAt(int brokerId) {
        List<String> asked = Found.GUARDED_KEYS.stream()
                .flatMap(key -> BrokerConfigs.brokerKeysOfTopic(key).stream())
                .toList();
        Map<String, String> defaults = new TreeMap<>();
        try {
            for (var reply : Configs.describe(brokers, List.of(ConfigResource.broker(brokerId)), asked)) {
                Map<String, String> told = reply.value().values();
                ConfigValues values = BrokerConfigs.of(told).topicValues(Map.of());
                Found.GUARDED_KEYS.stream()
                        .filter(key ->
                                BrokerConfigs.brokerKeysOfTopic(key).stream().anyMatch(told::containsKey))
                        .forEach(key -> defaults.put(key, ConfigType.format(values.get(key))));
            }
            return Collections.unmodifiableMap(defaults);
        } catch (IOException | InvalidConfigException untold) {
            return Map.of();
        }
    }

    /** Before version 1, which came with Kafka 4.1, the request lists no groups. */
    private boolean listsGroups() throws IOException {
        return Nodes.versions(brokers).apiKeys().stream()
                .anyMatch(api -> api.apiKey() == ApiKey.LIST_CONFIG_RESOURCES.id() && api.maxVersion() >= 1);
    }

    private Map<String, Found.Group> groups(List<String> ids, Predicate<String> acceptsDenial) throws IOException {
        Map<String, Found.Group> groups = new TreeMap<>();
        settings(ConfigResource.Type.GROUP, ids, acceptsDenial)
                .forEach((id, all) -> groups.put(id, new Found.Group(all.values(all::isOwn), all.inherited())));
        return groups;
    }

    /** @param acceptsDenial is asked about each resource that the user may not describe. If true, that has no settings */
    private Map<String, Configs.Described> settings(
            ConfigResource.Type type, List<String> names, Predicate<String> acceptsDenial) throws IOException {
        var resources =
                names.stream().map(name -> new ConfigResource(type, name)).toList();
        Map<String, Configs.Described> settings = new HashMap<>();
        var replies = type == ConfigResource.Type.GROUP
                ? Configs.withSynonyms(brokers, resources, null)
                : Configs.describe(brokers, resources, null);
        for (Reply<Configs.Described> reply : replies) {
            String name = reply.value().resource().name();
            boolean isHidden = DENIALS.contains(reply.error()) && acceptsDenial.test(name);
            settings.put(name, isHidden ? reply.value() : valueOf(reply, "the settings of " + name));
        }
        return settings;
    }

    private List<Acl> acls() throws IOException {
        Reply<List<Acl>> acls = Acls.all(brokers);
        if (acls.error() == ErrorCode.SECURITY_DISABLED) {
            throw new LastingException("ACLs are declared, but the cluster has no authorizer."
                    + " Set authorizer.class.name, or leave out the users' authorization");
        }
        return valueOf(acls, "the ACLs");
    }

    private Map<Entity, Map<String, Double>> quotas() throws IOException {
        return valueOf(Quotas.all(brokers), "the quotas");
    }

    private Map<String, Set<ScramMechanism>> scramUsers() throws IOException {
        return valueOf(ScramCredentials.all(brokers), "the users of SCRAM");
    }

    private static <T> T valueOf(Reply<T> reply, String what) throws IOException {
        if (reply.isOk()) {
            return reply.value();
        }
        String message = "cannot read " + what + ": " + reply.reason();
        throw Steps.mayPass(reply.error()) ? new IOException(message) : new LastingException(message);
    }
}
