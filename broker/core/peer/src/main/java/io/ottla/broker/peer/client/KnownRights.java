package io.ottla.broker.peer.client;

import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * What a client knows of its user's rights before it sends a request. The console learns them from its own node. It
 * leaves out the requests of its regular polls that would be refused, since the brokers would log each as the user's
 * attempt. The brokers still decide each request that is sent.
 */
@FunctionalInterface
public interface KnownRights {
    /** For a client that learns its rights only from refusals. */
    KnownRights UNKNOWN = (operation, kind, names) -> Set.of();

    /** Returns those of {@code names} on which the user is known to lack the right. */
    Set<String> lacking(Operation operation, ResourceKind kind, Collection<String> names);

    default boolean lacks(Operation operation, ResourceKind kind, String name) {
        return !lacking(operation, kind, List.of(name)).isEmpty();
    }

    /** True if the user is known to lack Describe on the cluster. */
    default boolean hidesCluster() {
        return lacks(Operation.DESCRIBE, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
    }

    default Set<String> hiddenGroups(List<Groups.Listed> groups) {
        return lacking(
                Operation.DESCRIBE,
                ResourceKind.GROUP,
                groups.stream().map(Groups.Listed::id).toList());
    }
}
