package io.ottla.broker.config;

import io.ottla.broker.security.jaas.Credentials;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.image.ScramMechanism;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The identity of this process in its cluster.
 *
 * @param roles never empty
 * @param newClusterId the cluster id for empty data folders. It may be any text; without it, the id is drawn at random.
 *     Folders that already belong to a cluster keep their id.
 * @param newUsers the users that a cluster gets if it begins with this node's empty data folders
 */
public record NodeSettings(
        int nodeId, Set<Role> roles, Optional<String> rack, Optional<String> newClusterId, List<NewUser> newUsers) {

    /** A node that gives a new cluster no users. */
    public NodeSettings(int nodeId, Set<Role> roles, Optional<String> rack, Optional<String> newClusterId) {
        this(nodeId, roles, rack, newClusterId, List.of());
    }

    static NodeSettings of(ConfigValues values, Optional<String> newClusterId, List<NewUser> newUsers) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        values.list("process.roles").forEach(role -> roles.add(Role.valueOf(role.toUpperCase(Locale.ROOT))));
        return new NodeSettings(
                values.intValue("node.id"),
                Collections.unmodifiableSet(roles),
                values.optionalText("broker.rack"),
                newClusterId,
                newUsers);
    }

    /** A user that logs in by SCRAM. */
    public record NewUser(ScramMechanism mechanism, Credentials credentials) {}

    /** A part that a process plays in its cluster ({@code process.roles}). */
    public enum Role {
        /** Keeps partitions, and serves clients. */
        BROKER,
        /** Votes in the metadata quorum, and may lead it. */
        CONTROLLER
    }

    public boolean isBroker() {
        return roles.contains(Role.BROKER);
    }

    public boolean isController() {
        return roles.contains(Role.CONTROLLER);
    }
}
