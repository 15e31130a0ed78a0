package io.ottla.broker.provision.plan;

import io.ottla.broker.peer.client.ScramCredentials.Password;
import io.ottla.broker.peer.client.Topics.NewTopic;
import io.ottla.controller.access.Acl;
import io.ottla.controller.configdef.TopicKeyTable;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.team.Team;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The resources that a cluster shall have. Each has its {@code place} for messages, such as {@code shop.yaml, line 3}.
 * An absent part of a resource is left alone in the cluster, while an empty one is emptied there.
 */
public record Declared(List<Topic> topics, List<User> users, List<Group> groups, List<TeamAt> teams) {
    public static final Declared NOTHING = new Declared(List.of(), List.of(), List.of());

    public Declared(List<Topic> topics, List<User> users, List<Group> groups) {
        this(topics, users, groups, List.of());
    }

    public record Topic(
            String place,
            String name,
            OptionalInt partitions,
            OptionalInt replicas,
            Optional<Map<String, String>> config) {
        public NewTopic toCreate() {
            return new NewTopic(
                    name,
                    partitions.orElse(CreateTopics.DEFAULT),
                    replicas.orElse(CreateTopics.DEFAULT),
                    TopicKeyTable.setByUsers(config.orElse(Map.of())));
        }

        /** Also lowers {@code min.insync.replicas}, which the fewer replicas could not meet. */
        public Topic withReplicasAtMost(int max) {
            return new Topic(
                    place,
                    name,
                    partitions,
                    replicas.stream().map(count -> Math.min(count, max)).findAny(),
                    config.map(own -> lowered(own, max)));
        }

        private static Map<String, String> lowered(Map<String, String> config, int max) {
            Map<String, String> lowered = new TreeMap<>(config);
            lowered.computeIfPresent(
                    "min.insync.replicas",
                    (key, text) ->
                            text.matches("\\d{1,9}") && Integer.parseInt(text) > max ? Integer.toString(max) : text);
            return lowered;
        }
    }

    /**
     * @param name the principal without {@link #PRINCIPAL_TYPE}
     * @param password present only with {@code usesScram}
     * @param quotas by the protocol's keys
     */
    public record User(
            String place,
            String name,
            boolean usesScram,
            Optional<Password> password,
            Optional<List<Acl>> acls,
            Optional<Map<String, Double>> quotas) {
        public static final String PRINCIPAL_TYPE = "User:";

        /** Precedes the name of a user with a certificate. */
        public static final String COMMON_NAME = "CN=";

        /** The text of a password that is named, but was not read. */
        public static final String UNREAD = "";

        /** The only one that the format names. {@link NeededMechanisms} may add the other. */
        public static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_512;

        /** The name that the same resource has with the other kind of login. */
        String otherName() {
            return name.startsWith(COMMON_NAME) ? name.substring(COMMON_NAME.length()) : COMMON_NAME + name;
        }
    }

    public record Group(String place, String name, Optional<Map<String, String>> config) {}

    /** A team is declared as a whole, so an absent limit is removed. */
    public record TeamAt(String place, Team team) {
        TeamAt withReplicasAtMost(int max) {
            OptionalInt replicas = team.minReplicas().stream()
                    .map(count -> Math.min(count, max))
                    .findAny();
            return new TeamAt(
                    place, new Team(team.prefix(), team.owner(), team.maxPartitions(), team.maxBytes(), replicas));
        }
    }

    public Declared withReplicasAtMost(int max) {
        return new Declared(
                topics.stream().map(topic -> topic.withReplicasAtMost(max)).toList(),
                users,
                groups,
                teams.stream().map(team -> team.withReplicasAtMost(max)).toList());
    }

    public boolean isEmpty() {
        return equals(NOTHING);
    }

    public boolean hasAcls() {
        return users.stream().anyMatch(user -> user.acls().isPresent());
    }
}
