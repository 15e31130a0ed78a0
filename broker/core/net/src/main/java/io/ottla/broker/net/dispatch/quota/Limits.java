package io.ottla.broker.net.dispatch.quota;

import io.ottla.controller.image.ClientQuotaKey;
import io.ottla.controller.image.ClientQuotasImage;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ClientQuotasImage.Part;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All limits on one kind of use, such as produced bytes. Immutable. */
final class Limits {
    private static final String UNNAMED = "";

    /** The limits of each level. The key of a limit has the user and the client id that the limit names. */
    private final Map<Level, Map<Holder, Double>> byLevel = new EnumMap<>(Level.class);

    private Limits() {}

    /** The way in which a limit refers to users, or to client ids. */
    private enum Reference {
        NAMED,
        ANY,
        IGNORED
    }

    /** The forms of a limit, from the most specific to the least. The first form that matches a client applies. */
    private enum Level {
        USER_AND_CLIENT(Reference.NAMED, Reference.NAMED),
        USER_AND_ANY_CLIENT(Reference.NAMED, Reference.ANY),
        USER(Reference.NAMED, Reference.IGNORED),
        ANY_USER_AND_CLIENT(Reference.ANY, Reference.NAMED),
        ANY_USER_AND_ANY_CLIENT(Reference.ANY, Reference.ANY),
        ANY_USER(Reference.ANY, Reference.IGNORED),
        CLIENT(Reference.IGNORED, Reference.NAMED),
        ANY_CLIENT(Reference.IGNORED, Reference.ANY);

        private final Reference ofUsers;
        private final Reference ofClients;

        Level(Reference ofUsers, Reference ofClients) {
            this.ofUsers = ofUsers;
            this.ofClients = ofClients;
        }

        private static Optional<Level> of(Reference ofUsers, Reference ofClients) {
            for (Level level : values()) {
                if (level.ofUsers == ofUsers && level.ofClients == ofClients) {
                    return Optional.of(level);
                }
            }
            return Optional.empty();
        }

        /** The key of a client's limit in the map of this level. */
        private Holder keyOf(String user, String clientId) {
            return new Holder(
                    ofUsers == Reference.NAMED ? user : UNNAMED, ofClients == Reference.NAMED ? clientId : UNNAMED);
        }

        /**
         * Returns the clients that share the limit with this client. For example, {@link #ANY_USER} gives each user a
         * limit of its own, which all clients of this user share.
         */
        private Holder holderOf(String user, String clientId) {
            return new Holder(
                    ofUsers == Reference.IGNORED ? UNNAMED : user, ofClients == Reference.IGNORED ? UNNAMED : clientId);
        }
    }

    static Limits of(ClientQuotasImage image, ClientQuotaKey key) {
        Limits limits = new Limits();
        image.byEntity().forEach((entity, quotas) -> {
            Double limit = quotas.get(key.text());
            if (limit != null) {
                limits.add(entity, limit);
            }
        });
        return limits;
    }

    private void add(Entity entity, double limit) {
        String user = nameOf(Part.USER, entity);
        String clientId = nameOf(Part.CLIENT_ID, entity);
        Level.of(referenceTo(Part.USER, entity), referenceTo(Part.CLIENT_ID, entity))
                .ifPresent(level ->
                        byLevel.computeIfAbsent(level, any -> new HashMap<>()).put(new Holder(user, clientId), limit));
    }

    private static Reference referenceTo(String type, Entity entity) {
        return part(type, entity)
                .map(part -> part.name().isPresent() ? Reference.NAMED : Reference.ANY)
                .orElse(Reference.IGNORED);
    }

    private static String nameOf(String type, Entity entity) {
        return part(type, entity).flatMap(Part::name).orElse(UNNAMED);
    }

    private static Optional<Part> part(String type, Entity entity) {
        return entity.parts().stream().filter(part -> part.type().equals(type)).findFirst();
    }

    boolean isEmpty() {
        return byLevel.isEmpty();
    }

    /** The limit that holds for a client. Limits for client ids do not apply to a client without an id. */
    Optional<Limit> of(String user, String clientId) {
        for (Map.Entry<Level, Map<Holder, Double>> limits : byLevel.entrySet()) {
            Level level = limits.getKey();
            if (clientId.isEmpty() && level.ofClients != Reference.IGNORED) {
                continue;
            }
            Double limit = limits.getValue().get(level.keyOf(user, clientId));
            if (limit != null) {
                return Optional.of(new Limit(level.holderOf(user, clientId), limit));
            }
        }
        return Optional.empty();
    }

    /**
     * Like {@link #of}, but a client without a limit gets an infinite one. As in Kafka, the MBeans show all clients once any
     * limit of this kind exists. Such a client is named as the limits name clients: by user, by client id, or by both.
     * If the limits differ in that, it is named by its client id.
     */
    Limit measured(String user, String clientId) {
        return of(user, clientId).orElseGet(() -> {
            List<Holder> names = byLevel.keySet().stream()
                    .map(level -> level.holderOf(user, clientId))
                    .distinct()
                    .toList();
            return new Limit(
                    names.size() == 1 ? names.getFirst() : new Holder(UNNAMED, clientId), Double.POSITIVE_INFINITY);
        });
    }
}
