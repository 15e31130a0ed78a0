package io.ottla.controller.image;

import java.util.SortedMap;
import org.pcollections.TreePMap;

/**
 * The configurations that were set, by resource and key. Resources that have only default values are left out. An
 * immutable part of {@link ClusterImage}.
 */
public record ConfigsImage(TreePMap<ConfigResource, TreePMap<String, String>> byResource) {
    public static final ConfigsImage EMPTY = new ConfigsImage(TreePMap.empty());

    /** The configurations of {@code resource}, sorted by key; empty when there are none. */
    public SortedMap<String, String> of(ConfigResource resource) {
        return byResource.getOrDefault(resource, TreePMap.empty());
    }

    /** The topic's own configurations. */
    public SortedMap<String, String> ofTopic(String name) {
        return of(ConfigResource.topic(name));
    }

    /** The broker's own configurations. */
    public SortedMap<String, String> ofBroker(int id) {
        return of(ConfigResource.broker(id));
    }

    /** The configurations for all brokers. */
    public SortedMap<String, String> ofCluster() {
        return of(ConfigResource.CLUSTER_DEFAULT);
    }

    /** Tells if any resource of this type has a configuration. */
    public boolean hasAny(ConfigResource.Type type) {
        ConfigResource first = byResource.ceilingKey(new ConfigResource(type, ""));
        return first != null && first.type() == type;
    }

    /** A copy with a new value for {@code key}; a null value removes the key. */
    ConfigsImage with(ConfigResource resource, String key, String value) {
        TreePMap<String, String> before = byResource.getOrDefault(resource, TreePMap.empty());
        TreePMap<String, String> after = value == null ? before.minus(key) : before.plus(key, value);
        return new ConfigsImage(after.isEmpty() ? byResource.minus(resource) : byResource.plus(resource, after));
    }

    ConfigsImage without(ConfigResource resource) {
        return byResource.containsKey(resource) ? new ConfigsImage(byResource.minus(resource)) : this;
    }
}
