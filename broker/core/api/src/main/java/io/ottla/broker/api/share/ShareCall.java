package io.ottla.broker.api.share;

import io.ottla.broker.api.discovery.CurrentLeader;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.data.share.SharePartitions;
import io.ottla.broker.data.share.ShareTarget;
import io.ottla.broker.data.share.session.ShareSession;
import io.ottla.broker.data.share.session.ShareSessions;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.shard.NextStep;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The steps that ShareFetch and ShareAcknowledge have in common, for one request.
 *
 * @param atArrival the cluster as it was when the request arrived
 */
record ShareCall(
        SharePartitions shares,
        RequestContext context,
        String groupId,
        String memberId,
        int epoch,
        ClusterView atArrival) {
    private static final int MEMBER_ID_LENGTH_MAX = 36;

    /** Needs the right to read the group. The topics are checked later, since a request need not name those of its session. */
    <Q, R> Permit<Q, R> permit() {
        return groupId == null || !isEnabled() ? Permit.whole() : Permit.group(context, Operation.READ, groupId);
    }

    ErrorCode refusal() {
        if (!isEnabled()) {
            return ErrorCode.UNSUPPORTED_VERSION;
        }
        boolean hasIds =
                groupId != null && memberId != null && !memberId.isEmpty() && memberId.length() <= MEMBER_ID_LENGTH_MAX;
        return hasIds ? ErrorCode.NONE : ErrorCode.INVALID_REQUEST;
    }

    private boolean isEnabled() {
        return shares.view().image().features().hasShareGroups();
    }

    boolean isFinal() {
        return epoch == ShareSession.FINAL_EPOCH;
    }

    /** The shard that owns the session. */
    Shard home() {
        return shares.homeOf(groupId);
    }

    /** For the home shard only. */
    ShareSessions sessions() {
        return shares.sessionsOn(home());
    }

    /** Finds the session, and checks the request's epoch. For the home shard only. */
    void resume(Consumer<ShareSession> resumed, Consumer<ErrorCode> refused) {
        Optional<ShareSession> session = sessions().find(groupId, memberId);
        if (session.isEmpty()) {
            refused.accept(ErrorCode.SHARE_SESSION_NOT_FOUND);
        } else if (isFinal() || session.get().advance(epoch)) {
            resumed.accept(session.get());
        } else {
            refused.accept(ErrorCode.INVALID_SHARE_SESSION_EPOCH);
        }
    }

    /** The time for which the group's members hold their records. For the home shard only. */
    int lockDurationMs() {
        return shares.tableOn(home()).lockDurationMs(groupId);
    }

    /** Sends the request to its session's shard, with the answers that {@link #targets} needs from a plug-in. */
    void start(Collection<ReplicaId> named, ShardMessage steps) {
        if (!context.access().waits()) {
            home().send(steps);
            return;
        }
        home().send(new NextStep(turn -> askAndStart(named, steps), steps::failed));
    }

    private void askAndStart(Collection<ReplicaId> named, ShardMessage steps) {
        List<ReplicaId> all = new ArrayList<>(named);
        sessions().find(groupId, memberId).ifPresent(session -> all.addAll(session.partitions()));
        context.access()
                .run(
                        () -> {
                            List<ShareTarget> unused = targets(all, (id, error) -> {});
                            home().send(steps);
                        },
                        steps::failed);
    }

    /** Returns the partitions that exist and that the client may read. The others go to {@code refused}. */
    List<ShareTarget> targets(Collection<ReplicaId> partitions, BiConsumer<ReplicaId, ErrorCode> refused) {
        // A plug-in was not asked about newer topics.
        ClusterView view = context.access().waits() ? atArrival : shares.view();
        List<ShareTarget> targets = new ArrayList<>(partitions.size());
        for (ReplicaId id : partitions) {
            String topic = view.nameOf(id.topicId());
            if (topic == null) {
                refused.accept(id, ErrorCode.UNKNOWN_TOPIC_ID);
            } else if (!context.access().may(Operation.READ, ResourceKind.TOPIC, topic)) {
                refused.accept(id, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
            } else if (!view.has(topic, id.partition())) {
                refused.accept(id, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
            } else {
                targets.add(new ShareTarget(id.topicId(), new TopicPartition(topic, id.partition())));
            }
        }
        return targets;
    }

    /**
     * The leader to name beside an error: the real one if the client has asked the wrong broker, and otherwise none. The
     * field's default is broker 0, and franz-go would move there.
     */
    Optional<CurrentLeader> leaderFor(ReplicaId id, ErrorCode error) {
        if (error == ErrorCode.NONE) {
            return Optional.empty();
        }
        ClusterView view = shares.view();
        String topic = view.nameOf(id.topicId());
        return Optional.of(
                topic == null || error != ErrorCode.NOT_LEADER_OR_FOLLOWER
                        ? CurrentLeader.UNKNOWN
                        : CurrentLeader.of(
                                view,
                                topic,
                                id.partition(),
                                context.connection().listenerName()));
    }
}
