package io.ottla.broker.provision.plan;

import io.ottla.broker.peer.client.ScramCredentials.Password;
import io.ottla.broker.peer.client.Topics.NewTopic;
import io.ottla.controller.access.Acl;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.team.Team;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** One change to a cluster. Apart from a password, it happens as a whole or not at all. */
public sealed interface Change {
    /**
     * The kinds of changes, in the order in which they are made. In this order, a right that a user has before and after
     * never lapses, and none appears that the user lacks in both states. A new user can log in only when all is there.
     */
    enum Stage {
        SET_TEAM,
        CREATE_TOPIC,
        CONFIGURE_TOPIC,
        ADD_PARTITIONS,
        CONFIGURE_GROUP,
        ADD_DENIAL,
        ADD_GRANT,
        REMOVE_GRANT,
        REMOVE_DENIAL,
        SET_QUOTAS,
        SET_PASSWORD;

        /** The name in JSON, on which scripts rely. */
        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    Stage stage();

    /** Where the resource is declared. */
    String place();

    /** The name of the topic, group or user, or the prefix of the team. */
    String name();

    /** Tells declared resources apart, since several may share a place. */
    default List<String> owner() {
        return List.of(place(), name());
    }

    /** Says what to do, such as {@code create the topic orders}. Has no secret. */
    String text();

    /** @param before empty for a new team */
    record SetTeam(String place, Optional<Team> before, Team team) implements Change {
        @Override
        public Stage stage() {
            return Stage.SET_TEAM;
        }

        @Override
        public String name() {
            return team.prefix();
        }

        @Override
        public String text() {
            List<Edit<String>> edits =
                    Edit.between(before.map(SetTeam::fieldsOf).orElse(Map.of()), fieldsOf(team));
            return (before.isEmpty() ? "add" : "change") + " the team with the prefix '" + name() + "': "
                    + Edit.text(edits, value -> value);
        }

        private static Map<String, String> fieldsOf(Team team) {
            Map<String, String> fields = new TreeMap<>(Map.of(Team.OWNER, team.owner()));
            team.limits().forEach((name, limit) -> fields.put(name, limit.toString()));
            return fields;
        }
    }

    record CreateTopic(String place, NewTopic topic) implements Change {
        @Override
        public Stage stage() {
            return Stage.CREATE_TOPIC;
        }

        @Override
        public String name() {
            return topic.name();
        }

        @Override
        public String text() {
            List<String> details = new ArrayList<>();
            if (topic.partitions() != CreateTopics.DEFAULT) {
                details.add("partitions=" + topic.partitions());
            }
            if (topic.replicas() != CreateTopics.DEFAULT) {
                details.add("replicas=" + topic.replicas());
            }
            topic.configs().forEach((key, value) -> details.add(key + "=" + value));
            return "create the topic " + name() + (details.isEmpty() ? "" : " with " + String.join(", ", details));
        }
    }

    /** @param resource a topic or a group */
    record Configure(String place, ConfigResource resource, List<Edit<String>> edits) implements Change {
        @Override
        public Stage stage() {
            return resource.type() == ConfigResource.Type.TOPIC ? Stage.CONFIGURE_TOPIC : Stage.CONFIGURE_GROUP;
        }

        @Override
        public String name() {
            return resource.name();
        }

        @Override
        public String text() {
            String kind = resource.type().name().toLowerCase(Locale.ROOT);
            return "change the " + kind + " " + name() + ": " + Edit.text(edits, value -> value);
        }
    }

    record AddPartitions(String place, String name, int before, int after) implements Change {
        @Override
        public Stage stage() {
            return Stage.ADD_PARTITIONS;
        }

        @Override
        public String text() {
            return "grow the topic " + name + " from " + before + " to " + after + " partitions";
        }
    }

    sealed interface OfAcl extends Change {
        Acl acl();
    }

    record AddAcl(String place, String name, Acl acl) implements OfAcl {
        @Override
        public Stage stage() {
            return acl.permissionType() == Acl.DENY ? Stage.ADD_DENIAL : Stage.ADD_GRANT;
        }

        @Override
        public String text() {
            return "add the ACL: " + AclWords.of(acl);
        }
    }

    record RemoveAcl(String place, String name, Acl acl) implements OfAcl {
        @Override
        public Stage stage() {
            return acl.permissionType() == Acl.DENY ? Stage.REMOVE_DENIAL : Stage.REMOVE_GRANT;
        }

        @Override
        public String text() {
            return "remove the ACL: " + AclWords.of(acl);
        }
    }

    record SetQuotas(String place, String name, List<Edit<Double>> edits) implements Change {
        /** Writes a limit without an exponent, and a whole one without a fraction. */
        public static String digits(double limit) {
            return Double.isFinite(limit)
                    ? BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString()
                    : Double.toString(limit);
        }

        @Override
        public Stage stage() {
            return Stage.SET_QUOTAS;
        }

        @Override
        public String text() {
            return "change the quotas of " + name + ": " + Edit.text(edits, SetQuotas::digits);
        }
    }

    /**
     * Takes a request for each mechanism, so it can be cut short. The mechanism of {@code password} comes last.
     *
     * @param isFirst false if the user has a password, which may be the same
     */
    record SetPassword(String place, Password password, Set<ScramMechanism> mechanisms, boolean isFirst)
            implements Change {
        @Override
        public Stage stage() {
            return Stage.SET_PASSWORD;
        }

        @Override
        public String name() {
            return password.user();
        }

        @Override
        public String text() {
            return "set the password of " + name() + (isFirst ? "" : " again");
        }
    }
}
