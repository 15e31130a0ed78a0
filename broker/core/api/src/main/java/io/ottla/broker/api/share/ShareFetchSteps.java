package io.ottla.broker.api.share;

import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ProgressWaits;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.data.share.Delivery;
import io.ottla.broker.data.share.ShareFetch;
import io.ottla.broker.data.share.ShareTarget;
import io.ottla.broker.data.share.ShareTerms;
import io.ottla.broker.data.share.flight.Demand;
import io.ottla.broker.data.share.session.ShareSession;
import io.ottla.broker.data.use.TopicUses;
import io.ottla.broker.data.zone.Zones;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ShareFetchRequest;
import io.ottla.wire.message.ShareFetchResponse;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * Takes one ShareFetch through its steps. It begins on the shard of its session, and then belongs to the shard that
 * runs the current step.
 *
 * <p>Acquired records are always sent, since they have used up a delivery. So a quota is asked before the fetch, and
 * charged after it.
 */
final class ShareFetchSteps implements ShardMessage, ShareFetch.Reply {
    private static final byte RECORD_LIMIT_MODE = 1;

    /** A client may know of partitions before this broker does. With too many, its session ends, to bound the memory. */
    private static final int UNKNOWN_PARTITIONS_MAX = 500;

    private final ShareCall call;
    private final ShareFetchRequest request;
    private final Optional<ClientQuotas.Account> account;
    private final int maxBytes;
    private final Responder<ShareFetchResponse> responder;
    private final Acknowledgements acknowledgements;
    private final ShareFetchAnswer answer;

    /** The rack of the consumer's address; empty if it is unknown. */
    private final Optional<String> rack;

    /** The partitions that the request adds to its session. The answer names them even if they have no records. */
    private final Set<ReplicaId> added = new LinkedHashSet<>();

    private int lockDurationMs;

    ShareFetchSteps(
            ShareCall call,
            ShareFetchRequest request,
            Optional<ClientQuotas.Account> account,
            int brokerMaxBytes,
            Responder<ShareFetchResponse> responder) {
        this.call = call;
        this.request = request;
        this.account = account;
        this.maxBytes = Math.min(
                Math.min(request.maxBytes(), brokerMaxBytes),
                account.map(payer -> Math.max(1, payer.burstBytes())).orElse(Integer.MAX_VALUE));
        this.responder = responder;
        this.acknowledgements = Acknowledgements.of(call, request);
        this.answer = new ShareFetchAnswer(call);
        this.rack = call.shares()
                .partitions()
                .zones()
                .flatMap(zones -> zones.rackOf(call.context().connection()));
    }

    void start() {
        call.start(acknowledgements.partitions(), this);
    }

    @Override
    public void deliver(ShardTurn turn) {
        lockDurationMs = call.lockDurationMs();
        if (call.epoch() != ShareSession.FIRST_EPOCH) {
            call.resume(session -> run(session, turn), this::refuse);
        } else if (!acknowledgements.onlyFetches()) {
            refuse(ErrorCode.INVALID_REQUEST);
        } else {
            call.sessions()
                    .open(call.groupId(), call.memberId(), call.context().connection())
                    .ifPresentOrElse(session -> run(session, turn), () -> refuseAfterWait(turn));
        }
    }

    private void refuse(ErrorCode error) {
        responder.send(ShareFetchAnswer.refusal(error));
    }

    /** The wait keeps a client without a session from asking again at once. */
    private void refuseAfterWait(ShardTurn turn) {
        ProgressWaits.Waiter waiter = new ProgressWaits.Waiter() {
            @Override
            public boolean changed(ShardTurn later) {
                return false;
            }

            @Override
            public void expired(long nowMs) {
                refuse(ErrorCode.SHARE_SESSION_LIMIT_REACHED);
            }
        };
        call.shares()
                .partitions()
                .wiringOf(call.home())
                .waits()
                .park(waiter, List.of(), turn.nowMs() + request.maxWaitMs(), turn);
    }

    private void run(ShareSession session, ShardTurn turn) {
        update(session);
        if (!call.sessions().keep(session, call.context())) {
            refuseAfterWait(turn);
            return;
        }
        for (ShareTarget target : call.targets(added, (refused, error) -> {})) {
            call.shares().noteNewReader(call.groupId(), target);
        }
        acknowledgements.apply(
                session,
                turn,
                outcomes -> {
                    outcomes.forEach(answer::acknowledged);
                    if (call.isFinal() || request.isRenewAck()) {
                        send(0);
                    } else if (request.maxRecords() <= 0 || maxBytes <= 0) {
                        // Nothing is fetched, but the response still names the refused partitions.
                        List<ShareTarget> unused = call.targets(session.partitions(), answer::refused);
                        send(0);
                    } else {
                        fetchUnlessThrottled(session, call.targets(session.inTurn(), answer::refused));
                    }
                },
                this::failed);
        if (!added.isEmpty() && unknownPartitionsOf(session) > UNKNOWN_PARTITIONS_MAX) {
            call.sessions().end(session);
        }
    }

    private long unknownPartitionsOf(ShareSession session) {
        TopicsImage topics = call.shares().view().image().topics();
        return session.count(id -> topics.partition(id.topicId(), id.partition()) == null);
    }

    /** Adds and forgets partitions. As in Kafka, the first request of a session forgets none. */
    private void update(ShareSession session) {
        for (ShareFetchRequest.FetchTopic topic : request.topics()) {
            for (ShareFetchRequest.FetchPartition partition : topic.partitions()) {
                ReplicaId id = new ReplicaId(topic.topicId(), partition.partitionIndex());
                if (session.add(id)) {
                    added.add(id);
                }
            }
        }
        if (call.epoch() == ShareSession.FIRST_EPOCH) {
            return;
        }
        for (ShareFetchRequest.ForgottenTopic topic : request.forgottenTopicsData()) {
            topic.partitions().forEach(partition -> session.forget(new ReplicaId(topic.topicId(), partition)));
        }
    }

    private void fetchUnlessThrottled(ShareSession session, List<ShareTarget> targets) {
        TopicUses uses = call.shares().partitions().uses();
        long nowMs = call.shares().partitions().clock().nowMs(call.context().receivedAtMs());
        targets.forEach(target -> uses.read(target.name().topic(), nowMs));
        ShareTerms terms = new ShareTerms(
                new Demand(request.maxRecords(), request.batchSize(), request.shareAcquireMode() == RECORD_LIMIT_MODE),
                Math.min(request.minBytes(), maxBytes),
                maxBytes,
                request.maxWaitMs(),
                call.context().access());
        charge(0, throttleTimeMs -> {
            if (throttleTimeMs > 0) {
                send(throttleTimeMs);
            } else {
                new ShareFetch(call.shares(), session, terms, this).start(targets);
            }
        });
    }

    @Override
    public void fetched(List<Delivery> deliveries) {
        long bytes = 0;
        for (Delivery delivery : deliveries) {
            if (delivery.isNews() || added.contains(delivery.target().id())) {
                answer.delivered(delivery);
            }
            if (delivery.sizeInBytes() > 0) {
                count(delivery.target().name().topic(), delivery.sizeInBytes());
            }
            bytes += delivery.sizeInBytes();
        }
        charge(bytes, this::send);
    }

    private void count(String topic, int bytes) {
        Partitions partitions = call.shares().partitions();
        partitions.probe().delivered(topic, bytes);
        partitions.zones().ifPresent(zones -> zones.count(Zones.Traffic.CONSUME, rack, bytes));
        if (partitions.traffic() != null) {
            partitions.traffic().read(topic, bytes);
        }
    }

    private void charge(long bytes, IntConsumer throttleTimeMs) {
        account.ifPresentOrElse(payer -> payer.chargeSent(bytes, throttleTimeMs), () -> throttleTimeMs.accept(0));
    }

    private void send(int throttleTimeMs) {
        account.ifPresent(payer -> payer.noteThrottled(call.context(), throttleTimeMs));
        responder.sendThrottled(
                answer.response().acquisitionLockTimeoutMs(lockDurationMs).throttleTimeMs(throttleTimeMs),
                throttleTimeMs);
    }

    @Override
    public void failed(Throwable cause) {
        responder.fail(cause);
    }
}
