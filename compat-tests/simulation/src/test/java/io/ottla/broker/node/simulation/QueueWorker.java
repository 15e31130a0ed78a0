package io.ottla.broker.node.simulation;

import io.ottla.broker.api.Records;
import io.ottla.broker.node.simulation.QueueHistory.Verdict;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ShareFetchRequest;
import io.ottla.wire.message.ShareFetchRequest.AcknowledgementBatch;
import io.ottla.wire.message.ShareFetchRequest.FetchPartition;
import io.ottla.wire.message.ShareFetchRequest.FetchTopic;
import io.ottla.wire.message.ShareFetchResponse;
import io.ottla.wire.message.ShareFetchResponse.AcquiredRecords;
import io.ottla.wire.message.ShareFetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A share consumer in a {@link SimulatedQueue}. It follows the leader of one partition, and fetches all partitions that
 * this broker leads. Each fetch acknowledges the records of the one before. At times it crashes with its records.
 */
final class QueueWorker extends SimulatedClient {
    private static final int VERSION = 2;
    private static final int CRASHES_ONE_IN = 40;

    /** A lock has ended, or a new leader knows nothing of it. */
    private static final Set<ErrorCode> LOST_LOCK = Set.of(ErrorCode.INVALID_RECORD_STATE, ErrorCode.INVALID_REQUEST);

    private static final Set<ErrorCode> LOST_SESSION =
            Set.of(ErrorCode.SHARE_SESSION_NOT_FOUND, ErrorCode.INVALID_SHARE_SESSION_EPOCH);

    private final PartitionId followed;
    private final List<PartitionId> sources;
    private final QueueHistory history;
    private Session session;
    private int crashes;
    private boolean mayCrash = true;

    /** A share session, and the connection that it lives on. */
    private static final class Session {
        final SimulatedListener listener;
        final Map<PartitionId, List<Verdict>> unsent = new HashMap<>();
        int epoch;

        /** False from a request until its successful answer. */
        boolean isUsable;

        Session(SimulatedListener listener) {
            this.listener = listener;
        }
    }

    QueueWorker(SimulatedCluster cluster, PartitionId followed, List<PartitionId> sources, QueueHistory history) {
        super(cluster);
        this.followed = followed;
        this.sources = sources;
        this.history = history;
    }

    void stopCrashing() {
        mayCrash = false;
    }

    @Override
    PartitionId target() {
        return followed;
    }

    @Override
    void send(SimulatedProcess to, long request) {
        to.host.brokerPort.accepting().ifPresent(listener -> fetch(sessionAt(listener), to, request));
    }

    private Session sessionAt(SimulatedListener listener) {
        if (mayCrash && cluster.random().nextInt(CRASHES_ONE_IN) == 0) {
            // The connection stays open, so only the end of the locks frees the records.
            crashes++;
            session = null;
        }
        if (session != null && (session.listener != listener || !session.isUsable)) {
            Session old = session;
            cluster.network().later(cluster.random().nextInt(20), () -> old.listener.disconnect(old));
            session = null;
        }
        if (session == null) {
            session = new Session(listener);
        }
        return session;
    }

    private void fetch(Session used, SimulatedProcess to, long request) {
        Map<PartitionId, List<Verdict>> verdicts = Map.copyOf(used.unsent);
        used.unsent.clear();
        used.isUsable = false;
        List<FetchPartition> partitions = sources.stream()
                .filter(id -> id.equals(followed)
                        || verdicts.containsKey(id)
                        || cluster.metadata().leads(to.id, id))
                .map(id -> acknowledging(id, verdicts.getOrDefault(id, List.of())))
                .toList();
        ShareFetchRequest fetch = new ShareFetchRequest()
                .groupId(SimulatedQueue.GROUP)
                .memberId(address + "-" + crashes)
                .shareSessionEpoch(used.epoch++)
                .maxWaitMs(cluster.plan().pace().fetchWaitMs)
                .minBytes(1)
                .maxBytes(cluster.anyOf(List.of(300, 1 << 20)))
                .maxRecords(cluster.random().nextInt(1, 30))
                .batchSize(cluster.random().nextInt(1, 30))
                .shareAcquireMode((byte) cluster.random().nextInt(2))
                .topics(List.of(new FetchTopic().topicId(followed.topicId()).partitions(partitions)));
        QueueHistory.Arrival arrival = history.arrivalAt(to, sources);
        Consumer<ApiMessage> back =
                response -> answer(to, request, () -> answered(used, verdicts, arrival, (ShareFetchResponse) response));
        used.listener.receive(new SentRequest(used, ApiKey.SHARE_FETCH, VERSION, fetch, back, () -> {}));
    }

    private FetchPartition acknowledging(PartitionId id, List<Verdict> verdicts) {
        history.sent(verdicts);
        return new FetchPartition()
                .partitionIndex(id.partition())
                .acknowledgementBatches(verdicts.stream()
                        .map(verdict -> new AcknowledgementBatch()
                                .firstOffset(verdict.offset())
                                .lastOffset(verdict.offset())
                                .acknowledgeTypes(List.of(verdict.type())))
                        .toList());
    }

    private void answered(
            Session used,
            Map<PartitionId, List<Verdict>> verdicts,
            QueueHistory.Arrival arrival,
            ShareFetchResponse response) {
        used.isUsable = isSuccess(response.errorCode(), LOST_SESSION);
        for (PartitionData data : response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList()) {
            PartitionId id = sources.get(data.partitionIndex());
            if (isSuccess(data.acknowledgeErrorCode(), LOST_LOCK)) {
                history.confirmed(verdicts.getOrDefault(id, List.of()));
            }
            if (!lacksState(data) && isSuccess(data.errorCode(), Set.of())) {
                used.unsent.put(id, work(id, data, arrival));
            } else {
                used.isUsable = false;
            }
        }
    }

    /**
     * A deposed share coordinator may not know a new group's state. Clients try again. A state that is really lost stops
     * the queue, or brings finished records back.
     */
    private static boolean lacksState(PartitionData data) {
        return data.errorCode() == ErrorCode.UNKNOWN_SERVER_ERROR.code()
                && data.errorMessage().contains("uninitialized share partition");
    }

    private boolean isSuccess(short code, Set<ErrorCode> expected) {
        ErrorCode error = ErrorCode.forCode(code);
        if (error != ErrorCode.NONE && !expected.contains(error)) {
            failed(error);
        }
        return error == ErrorCode.NONE;
    }

    private List<Verdict> work(PartitionId id, PartitionData data, QueueHistory.Arrival arrival) {
        Map<Long, BatchRecord> records = history.recordsIn(id, Records.batches(data.records()));
        List<Verdict> verdicts = new ArrayList<>();
        for (AcquiredRecords range : data.acquiredRecords()) {
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                history.delivered(id, offset, range.deliveryCount(), arrival);
                if (records.containsKey(offset)) {
                    history.received(id, records.get(offset), arrival);
                }
                verdicts.add(new Verdict(id, offset, records.containsKey(offset) ? judge(offset) : Verdict.GAP));
            }
        }
        return verdicts;
    }

    /** Some records are always rejected, and some always fail. The others fail now and then. */
    private byte judge(long offset) {
        if (offset % 13 == 0) {
            return Verdict.REJECT;
        }
        return offset % 17 == 0 || cluster.random().nextInt(20) == 0 ? Verdict.RELEASE : Verdict.ACCEPT;
    }
}
