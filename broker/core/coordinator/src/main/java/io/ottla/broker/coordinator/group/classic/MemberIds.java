package io.ottla.broker.coordinator.group.classic;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Creates member ids. Each begins with the client id, or the instance id of a static member, so that people and tools
 * can recognise it.
 */
public final class MemberIds {
    /** The member id in requests of members that have none yet. */
    public static final String UNKNOWN = "";

    private final Supplier<UUID> uuids;

    /** @param uuids the random part of the ids; tests pass a seeded one */
    public MemberIds(Supplier<UUID> uuids) {
        this.uuids = uuids;
    }

    String next(String clientId, Optional<String> instanceId) {
        return instanceId.orElse(clientId) + '-' + uuids.get();
    }
}
