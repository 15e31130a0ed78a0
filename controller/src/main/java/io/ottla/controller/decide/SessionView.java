package io.ottla.controller.decide;

import io.ottla.controller.decide.election.BrokenLinks;
import io.ottla.controller.decide.election.ReportedLogs;
import io.ottla.wire.io.Uuid;
import java.util.OptionalLong;

/**
 * Read access to the broker sessions that the controller keeps in memory. When a new controller takes over, each
 * unfenced broker gets a new session.
 */
public interface SessionView {

    /** Tells if this incarnation of the broker sent a heartbeat within the session timeout, and is not in doubt. */
    boolean isValid(int brokerId, long brokerEpoch, long nowMs);

    /** True if the broker is in doubt, or has missed heartbeats while those of other brokers have arrived. */
    boolean isOverdue(int brokerId);

    /** True if the broker's session began under an earlier controller, and this one has not heard from it. */
    boolean isUnheard(int brokerId);

    /** True if the broker has registered within the session timeout, and has not sent a heartbeat yet. */
    boolean hasJustRegistered(int brokerId, long nowMs);

    /**
     * True if the broker is {@linkplain #isUnheard unheard}, and this node has followed no other active controller. A
     * node that has was watching the broker's port meanwhile, and would know of its end.
     */
    boolean mayHaveEndedUnseen(int brokerId);

    /** True if another process took the id while this incarnation was unheard, and its session would still last. */
    boolean wasReplacedEarly(int brokerId, Uuid incarnationId, long nowMs);

    /** True if the node has fetched the metadata log from this controller. A broker does so before it registers. */
    boolean hasFetchedMetadata(int nodeId);

    /** The time at which this controller has unfenced an active broker, or else has taken over. */
    long activeSinceMs(int brokerId);

    /**
     * The metadata offset that the broker must reach before it is unfenced; empty when the broker is not registered.
     * This is the offset of its registration. After a change of controller, it is the offset at which the new
     * controller began.
     */
    OptionalLong registeredAt(int brokerId);

    /** The offset that all other brokers must reach before this one may stop; empty when it is not shutting down. */
    OptionalLong shutdownOffset(int brokerId);

    /**
     * The metadata offset that all active brokers have reached; {@link Long#MAX_VALUE} when no broker is active. A
     * broker is active if it is unfenced and not shutting down.
     */
    long lowestActiveOffset();

    /** True if {@link #hasFailed} is up to date. After a change of controller, that takes a new heartbeat. */
    boolean knowsFailures(int brokerId);

    /** True if a heartbeat since the broker's start has reported the failure of this data folder. */
    boolean hasFailed(int brokerId, Uuid directory);

    /** The logs that brokers have reported to this controller. */
    ReportedLogs logs();

    /** The brokers that other brokers cannot reach. */
    BrokenLinks links();

    /** The topics that get a replica on each new broker. */
    YoungTopics youngTopics();
}
