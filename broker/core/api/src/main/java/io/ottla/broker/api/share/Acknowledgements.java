package io.ottla.broker.api.share;

import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.data.share.ShareTable;
import io.ottla.broker.data.share.ShareTarget;
import io.ottla.broker.data.share.flight.Acknowledgement;
import io.ottla.broker.data.share.session.ShareSession;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.decide.ApiError;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ShareAcknowledgeRequest;
import io.ottla.wire.message.ShareFetchRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The acknowledgements of one request, and their outcomes. */
final class Acknowledgements {
    private static final byte RENEW = 4;

    private final ShareCall call;
    private final boolean mayRenew;
    private final boolean isPartOfFetch;
    private final Map<ReplicaId, List<Acknowledgement>> ranges = new LinkedHashMap<>();
    private final Map<ReplicaId, ApiError> outcomes = new LinkedHashMap<>();

    /** True if any entry of the request has ranges, even one that a later entry replaces. */
    private boolean hasRanges;

    private Acknowledgements(ShareCall call, boolean mayRenew, boolean isPartOfFetch) {
        this.call = call;
        this.mayRenew = mayRenew;
        this.isPartOfFetch = isPartOfFetch;
    }

    static Acknowledgements of(ShareCall call, ShareFetchRequest request) {
        Acknowledgements all = new Acknowledgements(call, request.isRenewAck(), /* isPartOfFetch= */ true);
        for (ShareFetchRequest.FetchTopic topic : request.topics()) {
            for (ShareFetchRequest.FetchPartition partition : topic.partitions()) {
                List<Acknowledgement> ranges = new ArrayList<>();
                for (var batch : partition.acknowledgementBatches()) {
                    ranges.add(new Acknowledgement(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
                }
                all.put(new ReplicaId(topic.topicId(), partition.partitionIndex()), ranges);
            }
        }
        return all;
    }

    static Acknowledgements of(ShareCall call, ShareAcknowledgeRequest request) {
        Acknowledgements all = new Acknowledgements(call, request.isRenewAck(), /* isPartOfFetch= */ false);
        for (ShareAcknowledgeRequest.AcknowledgeTopic topic : request.topics()) {
            for (ShareAcknowledgeRequest.AcknowledgePartition partition : topic.partitions()) {
                List<Acknowledgement> ranges = new ArrayList<>();
                for (var batch : partition.acknowledgementBatches()) {
                    ranges.add(new Acknowledgement(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
                }
                all.put(new ReplicaId(topic.topicId(), partition.partitionIndex()), ranges);
            }
        }
        return all;
    }

    /** As in Kafka, the last entry of a repeated partition counts. */
    private void put(ReplicaId id, List<Acknowledgement> ofPartition) {
        ranges.put(id, ofPartition);
        hasRanges |= !ofPartition.isEmpty();
    }

    /** All partitions that the request names. */
    Set<ReplicaId> partitions() {
        return ranges.keySet();
    }

    /** True for a ShareFetch without acknowledgements. Its partitions get no outcomes. */
    boolean onlyFetches() {
        return isPartOfFetch && !hasRanges;
    }

    /**
     * Passes the acknowledgements to their partitions, and then ends the session if the request is its last. Called on
     * the session's shard, where {@code then} gets the outcomes.
     */
    void apply(
            ShareSession session,
            ShardTurn turn,
            Consumer<Map<ReplicaId, ApiError>> then,
            Consumer<Throwable> onFailure) {
        List<ShareTarget> targets = onlyFetches() ? List.of() : validTargets();
        if (targets.isEmpty()) {
            then.accept(outcomes);
        } else {
            Consumer<List<ApiError>> whenAll = results -> {
                for (int place = 0; place < targets.size(); place++) {
                    outcomes.put(targets.get(place).id(), results.get(place));
                }
                then.accept(outcomes);
            };
            Gather.startAt(
                    new Gather.Home(call.home(), turn),
                    targets,
                    target -> call.shares().partitions().ownerOf(target.name()),
                    (ownersTurn, part) -> applyOnShard(session, targets, part),
                    new Gather.Ending<>(
                            whenAll, place -> new ApiError(ErrorCode.UNKNOWN_SERVER_ERROR, null), onFailure));
        }
        if (call.isFinal()) {
            call.sessions().end(session);
        }
    }

    private void applyOnShard(ShareSession session, List<ShareTarget> targets, Gather.Part<ApiError> part) {
        ShareTable table = call.shares().tableOn(part.shard());
        for (int index = 0; index < part.size(); index++) {
            int place = part.place(index);
            ShareTarget target = targets.get(place);
            table.acknowledge(session, target, ranges.get(target.id()), outcome -> part.answer(place, outcome));
        }
    }

    /** Returns the partitions that have something to apply. The others get their outcomes now. */
    private List<ShareTarget> validTargets() {
        List<ShareTarget> valid = new ArrayList<>();
        List<ReplicaId> withoutRanges = new ArrayList<>();
        for (ShareTarget target : call.targets(ranges.keySet(), this::refuse)) {
            if (ranges.get(target.id()).isEmpty()) {
                withoutRanges.add(target.id());
            } else if (isWellFormed(target.id())) {
                valid.add(target);
            } else {
                settle(target.id(), ErrorCode.INVALID_REQUEST);
            }
        }
        if (!valid.isEmpty()) {
            withoutRanges.forEach(id -> settle(id, ErrorCode.NONE));
        }
        return valid;
    }

    /** Kafka checks the topic's id, then the ranges, and then the client's right and the partition. */
    private void refuse(ReplicaId id, ErrorCode error) {
        settle(id, error == ErrorCode.UNKNOWN_TOPIC_ID || isWellFormed(id) ? error : ErrorCode.INVALID_REQUEST);
    }

    private boolean isWellFormed(ReplicaId id) {
        return Acknowledgement.areWellFormed(ranges.get(id)) && (mayRenew || !renews(ranges.get(id)));
    }

    private static boolean renews(List<Acknowledgement> ranges) {
        return ranges.stream().anyMatch(range -> range.types().contains(RENEW));
    }

    private void settle(ReplicaId id, ErrorCode outcome) {
        outcomes.put(id, new ApiError(outcome, null));
    }
}
