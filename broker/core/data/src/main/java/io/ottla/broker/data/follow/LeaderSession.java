package io.ottla.broker.data.follow;

import io.ottla.broker.data.follow.lane.OrderedTopics;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchRequest.FetchPartition;
import io.ottla.wire.message.FetchRequest.FetchTopic;
import io.ottla.wire.message.FetchRequest.ForgottenTopic;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The follower's side of an incremental fetch session (KIP-227). The first request of a session names all partitions.
 * Later requests leave out idle partitions, so idle partitions cost nothing. If the leader has no room for a session,
 * each request names all partitions. Owned by the shard that copies the partitions.
 */
final class LeaderSession {
    private static final int NO_SESSION = 0;
    private static final int FIRST_EPOCH = 0;

    private final FollowSettings settings;
    private final BooleanSupplier expectsConsumers;
    /** Partitions that have just had records come last. Without a session, that gives each its turn. */
    private final Map<ReplicaId, CopiedPartition> wanted = new LinkedHashMap<>();
    /** The partitions that the next request must name. */
    private final Set<ReplicaId> changed = new LinkedHashSet<>();
    /** The partitions that the leader knows from earlier requests of the session. */
    private final Set<ReplicaId> known = new HashSet<>();

    private int id = NO_SESSION;
    private int epoch = FIRST_EPOCH;

    /** @param expectsConsumers follows the ranges of the racks, which may change while the broker runs */
    LeaderSession(FollowSettings settings, BooleanSupplier expectsConsumers) {
        this.settings = settings;
        this.expectsConsumers = expectsConsumers;
    }

    /** True if the leader remembers the partitions of earlier requests. */
    boolean isOpen() {
        return id != NO_SESSION;
    }

    boolean isEmpty() {
        return wanted.isEmpty();
    }

    /** True if a partition was added since the last request, or if the position of a partition has changed. */
    boolean hasNews() {
        return !changed.isEmpty();
    }

    /** The partition, or null if it is not copied at present. */
    CopiedPartition get(ReplicaId replica) {
        return wanted.get(replica);
    }

    /** Adds a partition, or notes that its position may have changed. A new high watermark alone does not change it. */
    void include(CopiedPartition copied) {
        ReplicaId replica = copied.partition().id();
        if (wanted.get(replica) != copied || copied.hasNews()) {
            wanted.remove(replica);
            wanted.put(replica, copied);
            changed.add(replica);
        }
    }

    void exclude(ReplicaId replica) {
        wanted.remove(replica);
        changed.remove(replica);
    }

    /** Builds the next request. Each {@link CopiedPartition} in the request notes which position was asked for. */
    FetchRequest next() {
        if (id == NO_SESSION) {
            changed.clear();
            changed.addAll(wanted.keySet());
            known.clear();
        }
        FetchRequest request = new FetchRequest()
                .maxWaitMs(settings.waitMaxMs())
                .minBytes(settings.minBytes())
                .maxBytes(settings.responseMaxBytes())
                .sessionId(id)
                .sessionEpoch(epoch)
                .topics(changedTopics())
                .forgottenTopicsData(forgottenTopics());
        changed.clear();
        return request;
    }

    private List<FetchTopic> changedTopics() {
        OrderedTopics named = new OrderedTopics();
        for (ReplicaId replica : changed) {
            known.add(replica);
            named.add(replica.topicId(), ask(wanted.get(replica)).partition(replica.partition()));
        }
        return named.topics();
    }

    /** A follower that names its high watermark hears of each commit at once (KIP-1166). Only consumers need that. */
    private FetchPartition ask(CopiedPartition copied) {
        FetchPosition position = copied.ask();
        FetchPartition asked = new FetchPartition()
                .currentLeaderEpoch(position.leaderEpoch())
                .fetchOffset(position.offset())
                .lastFetchedEpoch(position.lastEpoch())
                .logStartOffset(position.logStartOffset())
                .partitionMaxBytes(Math.min(settings.partitionMaxBytes(), copied.fetchBytesMax()));
        boolean servesConsumers = settings.servesConsumers() || expectsConsumers.getAsBoolean();
        return servesConsumers ? asked.highWatermark(copied.leaderHighWatermark()) : asked;
    }

    private List<ForgottenTopic> forgottenTopics() {
        if (known.size() == wanted.size()) {
            return List.of();
        }
        Map<Uuid, ForgottenTopic> topics = new LinkedHashMap<>();
        known.removeIf(replica -> {
            if (wanted.containsKey(replica)) {
                return false;
            }
            topics.computeIfAbsent(replica.topicId(), topic -> new ForgottenTopic().topicId(topic))
                    .partitions()
                    .add(replica.partition());
            return true;
        });
        return List.copyOf(topics.values());
    }

    /**
     * Notes that the leader has answered the last request, without an error of the session.
     *
     * @param sessionId the id in the answer; 0 if the leader has no room for a session
     */
    void answered(int sessionId) {
        if (id == NO_SESSION) {
            id = sessionId;
        }
        if (id != NO_SESSION) {
            epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        }
    }

    /** Ends the session: the next request names all partitions. */
    void restart() {
        id = NO_SESSION;
        epoch = FIRST_EPOCH;
    }
}
