package io.ottla.controller.driver;

import io.ottla.controller.decide.Doubt;
import io.ottla.wire.io.Uuid;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The session of one incarnation of a broker, from its registration on. Owned by {@link BrokerSessions}. */
final class BrokerSession {
    static final long NEVER = Long.MIN_VALUE;
    private static final long NOTHING_READ = -1;

    final long brokerEpoch;
    final Set<Uuid> failedDirs = new HashSet<>();
    long heardMs = NEVER;
    long activeSinceMs;
    long metadataOffset = NOTHING_READ;
    /** The last time at which the broker had all metadata, or had got further. */
    long followedMs;

    boolean fenced = true;
    Doubt doubt = Doubt.NONE;
    /** The time of the last report about the port. */
    long doubtedMs;
    /** The last moment before a broker in doubt is relieved again. */
    long reliefMs;

    boolean wantsShort;
    /** True for an inherited session until its first heartbeat. The broker may still look for this controller. */
    boolean isUnheard;
    /** True from a registration at this controller until the first heartbeat. */
    boolean isNew;
    /** Known for an inherited session only. */
    Optional<Uuid> incarnationId = Optional.empty();

    boolean isOfFormerLeader;
    /**
     * Present if the session began under an earlier controller, until a heartbeat has reached this metadata offset. An
     * older heartbeat may be from before the failure of a folder.
     */
    OptionalLong inheritedAt = OptionalLong.empty();

    OptionalLong shutdownOffset = OptionalLong.empty();

    BrokerSession(long brokerEpoch) {
        this.brokerEpoch = brokerEpoch;
    }

    boolean isShort() {
        return wantsShort && (!isUnheard || isOfFormerLeader);
    }

    boolean isRelieved() {
        return doubt == Doubt.SILENT || doubt == Doubt.PORT_CLOSED;
    }

    boolean isActive() {
        return !fenced && shutdownOffset.isEmpty();
    }

    void clockWasSet(long byMs) {
        activeSinceMs += byMs;
        doubtedMs += byMs;
        reliefMs += byMs;
        followedMs += byMs;
        if (heardMs != NEVER) {
            heardMs += byMs;
        }
    }
}
