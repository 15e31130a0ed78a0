package io.ottla.controller.image;

import io.ottla.wire.record.metadata.ClientQuotaRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.pcollections.TreePMap;

/** The cluster's client quotas, by entity and by key. An immutable part of {@link ClusterImage}. */
public record ClientQuotasImage(TreePMap<Entity, TreePMap<String, Double>> byEntity) {
    public static final ClientQuotasImage EMPTY = new ClientQuotasImage(TreePMap.empty());

    /** The clients that a quota applies to: those that match every part. */
    public record Entity(List<Part> parts) implements Comparable<Entity> {
        public Entity {
            parts = parts.stream().sorted().toList();
        }

        @Override
        public int compareTo(Entity other) {
            int common = Math.min(parts.size(), other.parts.size());
            for (int index = 0; index < common; index++) {
                int order = parts.get(index).compareTo(other.parts.get(index));
                if (order != 0) {
                    return order;
                }
            }
            return Integer.compare(parts.size(), other.parts.size());
        }
    }

    /**
     * A condition on clients.
     *
     * @param type {@code user}, {@code client-id} or {@code ip}
     * @param name the name to match; empty for all clients without a quota of their own
     */
    public record Part(String type, Optional<String> name) implements Comparable<Part> {
        public static final String USER = "user";
        public static final String CLIENT_ID = "client-id";
        public static final String IP = "ip";

        private static final Comparator<Part> ORDER = Comparator.comparing(Part::type)
                .thenComparing(part -> part.name().isPresent())
                .thenComparing(part -> part.name().orElse(""));

        @Override
        public int compareTo(Part other) {
            return ORDER.compare(this, other);
        }
    }

    /** The quotas of exactly this entity, by {@link ClientQuotaKey#text key}; empty when there are none. */
    public SortedMap<String, Double> of(Entity entity) {
        return byEntity.getOrDefault(entity, TreePMap.empty());
    }

    public static Entity entityOf(ClientQuotaRecord record) {
        List<Part> parts = new ArrayList<>();
        for (ClientQuotaRecord.EntityData part : record.entity()) {
            parts.add(new Part(part.entityType(), Optional.ofNullable(part.entityName())));
        }
        return new Entity(parts);
    }

    ClientQuotasImage apply(ClientQuotaRecord record) {
        Entity entity = entityOf(record);
        TreePMap<String, Double> before = byEntity.getOrDefault(entity, TreePMap.empty());
        TreePMap<String, Double> after =
                record.remove() ? before.minus(record.key()) : before.plus(record.key(), record.value());
        return new ClientQuotasImage(after.isEmpty() ? byEntity.minus(entity) : byEntity.plus(entity, after));
    }

    /** The record that sets a quota. */
    public static ClientQuotaRecord toRecord(Entity entity, String key, double value) {
        return new ClientQuotaRecord().entity(toParts(entity)).key(key).value(value);
    }

    /** The record that removes a quota. */
    public static ClientQuotaRecord toRemoval(Entity entity, String key) {
        return new ClientQuotaRecord().entity(toParts(entity)).key(key).remove(true);
    }

    private static List<ClientQuotaRecord.EntityData> toParts(Entity entity) {
        List<ClientQuotaRecord.EntityData> parts = new ArrayList<>();
        for (Part part : entity.parts()) {
            parts.add(new ClientQuotaRecord.EntityData()
                    .entityType(part.type())
                    .entityName(part.name().orElse(null)));
        }
        return parts;
    }
}
