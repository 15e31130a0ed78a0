package io.ottla.broker.coordinator.group.classic.state;

import io.ottla.storage.budget.HeapBytes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A member of a classic group. Immutable.
 *
 * @param protocols the protocols that the member supports, in order of preference. A member that was loaded from
 *     {@code __consumer_offsets} has only the protocol in use, until it joins again
 * @param assignment the last assignment stored for the member, or an empty buffer; opaque. Do not move its position
 */
public record ClassicMember(
        Identity identity,
        Timeouts timeouts,
        List<MemberProtocol> protocols,
        ByteBuffer assignment,
        Progress progress) {
    private static final int OBJECT_BYTES = 700;
    private static final int PROTOCOL_BYTES = 160;

    /** @param instanceId set for a static member, which keeps its assignment when it restarts (KIP-345) */
    public record Identity(String memberId, Optional<String> instanceId, String clientId, String clientHost) {
        Identity withMemberId(String newMemberId) {
            return new Identity(newMemberId, instanceId, clientId, clientHost);
        }
    }

    /**
     * @param rebalanceMs how long the member may take to join a rebalance
     * @param sessionMs how long the member may go without a heartbeat
     */
    public record Timeouts(int rebalanceMs, int sessionMs) {}

    /**
     * The member's progress in a rebalance. It is lost when the coordinator moves.
     *
     * @param joinParkedVersion the version of the JoinGroup request that waits for the end of the join phase, if any
     * @param syncParked whether a SyncGroup request waits until the group's leader has sent the assignments
     * @param isNew true until the client is told that it is a member
     */
    public record Progress(OptionalInt joinParkedVersion, boolean syncParked, boolean isNew) {
        static final Progress IDLE = new Progress(OptionalInt.empty(), false, false);

        public static Progress ofNew(int joinVersion) {
            return new Progress(OptionalInt.of(joinVersion), false, true);
        }

        Progress joining(int joinVersion) {
            return new Progress(OptionalInt.of(joinVersion), syncParked, isNew);
        }

        Progress withSync(boolean parked) {
            return new Progress(joinParkedVersion, parked, isNew);
        }
    }

    /** Creates a member without pending requests. Copies the bytes. */
    public static ClassicMember idle(
            Identity identity, Timeouts timeouts, List<MemberProtocol> protocols, ByteBuffer assignment) {
        List<MemberProtocol> kept = protocols.stream()
                .map(known -> new MemberProtocol(known.name(), MemberBytes.copyOf(known.metadata())))
                .toList();
        return new ClassicMember(identity, timeouts, kept, MemberBytes.copyOf(assignment), Progress.IDLE);
    }

    /** The heap that the member takes, with its timers and its entries in the group's trees. */
    long heapBytes() {
        long bytes = OBJECT_BYTES
                + 2 * HeapBytes.of(identity.memberId())
                + HeapBytes.of(identity.instanceId().orElse(""))
                + HeapBytes.of(identity.clientId())
                + assignment.remaining();
        for (MemberProtocol protocol : protocols) {
            bytes += PROTOCOL_BYTES
                    + HeapBytes.of(protocol.name())
                    + protocol.metadata().remaining();
        }
        return bytes;
    }

    public String memberId() {
        return identity.memberId();
    }

    public Optional<String> instanceId() {
        return identity.instanceId();
    }

    public boolean isStatic() {
        return identity.instanceId().isPresent();
    }

    public boolean awaitsJoin() {
        return progress.joinParkedVersion().isPresent();
    }

    public boolean awaitsSync() {
        return progress.syncParked();
    }

    /**
     * Tells if the member need not send heartbeats, because one of its requests waits for an answer. New members are
     * not excused. A client that gave up its first JoinGroup request may never return.
     */
    public boolean excusedFromHeartbeat() {
        return !progress.isNew() && (awaitsJoin() || awaitsSync());
    }

    /** The member's metadata for a protocol that it supports. */
    public ByteBuffer metadata(String protocol) {
        return protocols.stream()
                .filter(known -> known.name().equals(protocol))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(memberId() + " does not support protocol " + protocol))
                .metadata();
    }

    ClassicMember with(Progress changed) {
        return new ClassicMember(identity, timeouts, protocols, assignment, changed);
    }

    ClassicMember withMemberId(String newMemberId) {
        return new ClassicMember(identity.withMemberId(newMemberId), timeouts, protocols, assignment, Progress.IDLE);
    }

    ClassicMember withTerms(Timeouts newTimeouts, List<MemberProtocol> newProtocols) {
        return new ClassicMember(identity, newTimeouts, newProtocols, assignment, progress);
    }

    ClassicMember withAssignment(ByteBuffer changed) {
        return new ClassicMember(identity, timeouts, protocols, changed, progress);
    }
}
