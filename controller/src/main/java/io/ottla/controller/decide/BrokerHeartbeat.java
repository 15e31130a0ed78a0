package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.BrokerRegistrationChangeRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Controller command: processes a broker's heartbeat, and decides on the broker's next state. A fenced broker leads no
 * partitions. In a controlled shutdown, other brokers first take over the broker's partitions.
 *
 * <pre>
 *   FENCED    -> UNFENCED              has read its registration, wants no fence, and reports no new failure
 *   FENCED    -> SHUTDOWN_NOW          wants to shut down
 *   UNFENCED  -> FENCED                wants only to be fenced; if it heals, another broker must be active
 *   UNFENCED  -> SHUTTING_DOWN         wants only to shut down, and leads partitions or has begun to hand them over
 *   UNFENCED  -> SHUTDOWN_NOW          wants only to shut down, and leads no partition
 *   UNFENCED  -> SHUTDOWN_NOW          wants to be fenced and to shut down
 *   SHUTTING_DOWN -> SHUTDOWN_NOW      leads no partition any more, and all other brokers know the new leaders
 * </pre>
 *
 * @param metadataOffset the last offset of the metadata log that the broker has read
 * @param offlineLogDirs the ids of data folders that failed
 * @param cordonedLogDirs the ids of data folders that must get no new replicas. A broker may leave them out until it
 *     has read the metadata log
 */
public record BrokerHeartbeat(
        int brokerId,
        long brokerEpoch,
        long metadataOffset,
        boolean wantFence,
        boolean wantShutDown,
        List<Uuid> offlineLogDirs,
        Optional<List<Uuid>> cordonedLogDirs,
        Reach reach)
        implements BrokerCommand<BrokerHeartbeat.Reply> {

    /**
     * @param caughtUp tells if the broker has read its own registration
     * @param shouldShutDown tells the broker to stop now
     */
    public record Reply(boolean caughtUp, boolean fenced, boolean inControlledShutdown, boolean shouldShutDown) {}

    private enum State {
        FENCED,
        UNFENCED,
        SHUTTING_DOWN,
        SHUTDOWN_NOW
    }

    public BrokerHeartbeat {
        offlineLogDirs = List.copyOf(offlineLogDirs);
        cordonedLogDirs = cordonedLogDirs.map(List::copyOf);
    }

    @Override
    public Decision<Reply> decide(DecisionInput input) {
        OptionalLong registeredAt = input.sessions().registeredAt(brokerId);
        if (registeredAt.isEmpty()) {
            return Decision.reject(
                    ErrorCode.STALE_BROKER_EPOCH,
                    "Receive a heartbeat from broker " + brokerId + " before registration");
        }
        Optional<ApiError> stale = BrokerEpochs.check(brokerId, brokerEpoch, input.image());
        if (stale.isPresent()) {
            return new Decision.Rejected<>(stale.get());
        }
        BrokerRegistration broker = input.image().nodes().broker(brokerId);
        boolean caughtUp = metadataOffset >= registeredAt.getAsLong();
        State current = current(broker, input);
        State next = next(current, caughtUp, input);
        List<VersionedRecord> records = new ArrayList<>();
        List<SessionChange> sessions = new ArrayList<>();
        boolean fenced = next == State.FENCED || next == State.SHUTDOWN_NOW;
        sessions.add(new SessionChange.Heard(brokerId, brokerEpoch, metadataOffset, fenced, offlineLogDirs));
        if (next != current) {
            records.addAll(transition(next, broker, input));
            if (fenced) {
                sessions.add(new SessionChange.Fenced(brokerId));
            }
        }
        if (next == State.SHUTTING_DOWN) {
            sessions.add(new SessionChange.ShuttingDown(brokerId));
        }
        records.addAll(directories(broker, input));
        Set<Integer> missed =
                next == State.UNFENCED ? activeUnreached(input.image().nodes()) : Set.of();
        sessions.add(new SessionChange.Missed(brokerId, missed, reach.answering()));
        Reply reply = new Reply(caughtUp, fenced, next == State.SHUTTING_DOWN, next == State.SHUTDOWN_NOW);
        return new Decision.Accepted<>(records, false, reply, sessions, Optional.empty());
    }

    @Override
    public List<VersionedRecord> decideAhead(List<TopicPartition> partitions, DecisionInput input) {
        if (isLight(input)) {
            return List.of();
        }
        BrokerRegistration broker = input.image().nodes().broker(brokerId);
        State current = current(broker, input);
        boolean caughtUp =
                metadataOffset >= input.sessions().registeredAt(brokerId).orElseThrow();
        State next = next(current, caughtUp, input);
        if (next == current) {
            return List.of();
        }
        PartitionUpdates updates = new PartitionUpdates(input, partitions);
        return switch (next) {
            case FENCED, SHUTDOWN_NOW -> updates.brokerGoes(brokerId).records();
            case SHUTTING_DOWN -> Fencing.shutDown(broker, updates);
            case UNFENCED -> List.of();
        };
    }

    @Override
    public boolean isLight(DecisionInput input) {
        OptionalLong registeredAt = input.sessions().registeredAt(brokerId);
        BrokerRegistration broker = input.image().nodes().broker(brokerId);
        if (registeredAt.isEmpty() || broker == null || broker.epoch() != brokerEpoch) {
            return true;
        }
        State current = current(broker, input);
        return next(current, metadataOffset >= registeredAt.getAsLong(), input) == current && !reportsFailures(input);
    }

    /** Leaves out brokers that have stopped or restarted since the sender has tried them. */
    private Set<Integer> activeUnreached(NodesImage nodes) {
        Map<Integer, Long> unreached = reach.unreached();
        Set<Integer> active = new TreeSet<>(unreached.keySet());
        active.removeIf(
                id -> id == brokerId || !nodes.isActive(id) || nodes.broker(id).epoch() != unreached.get(id));
        return active;
    }

    private State current(BrokerRegistration broker, DecisionInput input) {
        if (input.sessions().shutdownOffset(brokerId).isPresent()) {
            return State.SHUTTING_DOWN;
        }
        return broker.fenced() ? State.FENCED : State.UNFENCED;
    }

    private State next(State current, boolean caughtUp, DecisionInput input) {
        return switch (current) {
            case FENCED -> {
                if (wantShutDown) {
                    yield State.SHUTDOWN_NOW;
                }
                // Unfencing elects leaders. A leader must not be in a folder that has just failed.
                boolean mayLead = caughtUp && !wantFence && !reportsFailures(input);
                yield mayLead ? State.UNFENCED : State.FENCED;
            }
            case UNFENCED -> {
                if (wantShutDown) {
                    boolean hasBegun = input.image().nodes().broker(brokerId).inControlledShutdown();
                    yield !wantFence && (hasBegun || leads(input)) ? State.SHUTTING_DOWN : State.SHUTDOWN_NOW;
                }
                yield wantFence && !mustStay(input.image().nodes()) ? State.FENCED : State.UNFENCED;
            }
            case SHUTTING_DOWN -> {
                long needed = input.sessions().shutdownOffset(brokerId).orElseThrow();
                boolean othersKnow = needed <= input.sessions().lowestActiveOffset();
                yield othersKnow && !leads(input) ? State.SHUTDOWN_NOW : State.SHUTTING_DOWN;
            }
            case SHUTDOWN_NOW -> State.SHUTDOWN_NOW;
        };
    }

    /** A broker that heals wants a fence so that others take over. If all disks hang together, the last one stays. */
    private boolean mustStay(NodesImage nodes) {
        return nodes.broker(brokerId).heals() && !nodes.hasActiveBesides(brokerId);
    }

    private boolean reportsFailures(DecisionInput input) {
        List<Uuid> online = input.image().nodes().broker(brokerId).directories();
        return input.version().hasDirectoryAssignment()
                && offlineLogDirs.stream().anyMatch(online::contains);
    }

    private boolean leads(DecisionInput input) {
        return input.image().topics().counts().ledBy(brokerId) > 0;
    }

    private List<VersionedRecord> transition(State next, BrokerRegistration broker, DecisionInput input) {
        return switch (next) {
            case FENCED -> Fencing.fence(broker, input);
            case SHUTDOWN_NOW -> Fencing.stop(broker, input);
            case UNFENCED -> Fencing.unfence(broker, input);
            case SHUTTING_DOWN -> Fencing.shutDown(broker, new PartitionUpdates(input));
        };
    }

    private List<VersionedRecord> directories(BrokerRegistration broker, DecisionInput input) {
        List<VersionedRecord> records = new ArrayList<>();
        if (input.version().hasDirectoryAssignment()) {
            records.addAll(OfflineDirectories.records(broker, offlineLogDirs, input));
        }
        boolean cordonedDiffer = cordonedLogDirs.isPresent()
                && !broker.cordonedDirectories().map(HashSet::new).equals(cordonedLogDirs.map(HashSet::new));
        if (input.version().hasCordonedDirectories() && cordonedDiffer) {
            records.add(new VersionedRecord(
                    new BrokerRegistrationChangeRecord()
                            .brokerId(brokerId)
                            .brokerEpoch(brokerEpoch)
                            .cordonedLogDirs(cordonedLogDirs.get()),
                    3));
        }
        return records;
    }
}
