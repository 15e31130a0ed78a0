package io.ottla.broker.api.produce;

import io.ottla.broker.api.produce.RecordValidator.Validation;
import io.ottla.broker.coordinator.guard.TransactionGuards;
import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.CompressionCheck;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.metrics.TopicTraffic;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.RequestRefusals;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.net.dispatch.quota.ClientQuotas;
import io.ottla.broker.shard.Gather;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.batch.BatchRules.Unpack;
import io.ottla.wire.batch.BatchRules.Unpacking;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Produce, versions 3 to 13: appends one batch of format v2 to each partition, with acks 0, 1 or -1. Producers may be
 * idempotent. Since version 13, requests have topic ids instead of names. Responses name single faulty records
 * (KIP-467) and the current leader (KIP-951).
 *
 * <p>Before a transaction's first batch in a partition, the broker asks the transaction's coordinator (KIP-890). Since
 * version 12, the coordinator adds the partition to the transaction. For older versions, it only checks that the
 * transaction includes the partition. This check can be turned off.
 *
 * <p>Ottla's own additions, such as the validation of records, are {@link ProduceHooks}.
 *
 * <p>A client over its quota is answered, and then throttled (KIP-219).
 */
public final class ProduceHandler implements ApiHandler<ProduceRequest, ProduceResponse> {
    /**
     * The largest request that an I/O loop parses itself. Parsing skips the records, so large requests are quick too.
     */
    private static final int QUICK_FRAME_BYTES = 4 << 20;

    private static final short ACKS_ALL = -1;

    private final AtomicLong nextBadBatchLineMs = new AtomicLong();
    private final Partitions partitions;
    private final ClusterViews views;
    private final List<ShardAppends> shards;
    private final ClientQuotas quotas;
    private final CompressionCheck check;
    private final ProduceHooks hooks;
    private final Set<Compression> loadedCodecs = ConcurrentHashMap.newKeySet();
    private final BlockHeap blocks = new BlockHeap(Unpacking.REBUILD_FACTOR * TopicSettings.REPACKED_BYTES_MAX);

    public ProduceHandler(
            Partitions partitions,
            ClusterViews views,
            TransactionGuards guards,
            ClientQuotas quotas,
            CompressionCheck check,
            ProduceHooks hooks) {
        this.partitions = partitions;
        this.views = views;
        this.shards = partitions.shards().stream()
                .map(shard -> ShardAppends.of(partitions.wiringOf(shard), guards, views))
                .toList();
        this.quotas = quotas;
        this.check = check;
        this.hooks = hooks;
    }

    @Override
    public ApiKey key() {
        return ApiKey.PRODUCE;
    }

    /**
     * Checks the right to use the transactional id, if any records belong to a transaction. {@link
     * ProduceRequestSorter} checks the right to write to each topic.
     */
    @Override
    public Permit<ProduceRequest, ProduceResponse> permit(RequestContext context, ProduceRequest request) {
        return request.transactionalId() != null && ProduceRequestSorter.hasTransactional(request)
                ? Permit.transactionalId(context, request.transactionalId())
                : Permit.whole();
    }

    @Override
    public int quickFrameBytesMax() {
        return QUICK_FRAME_BYTES;
    }

    @Override
    public void handle(RequestContext context, ProduceRequest request, Responder<ProduceResponse> responder) {
        Optional<RequestContext> user =
                request.unknownTaggedFields().isEmpty() ? Optional.empty() : RelayedProduce.userOf(context, request);
        if (user.isPresent()) {
            produce(user.get(), request, new RelayedProduce.Unthrottled(responder));
        } else {
            produce(context, request, responder);
        }
    }

    private void produce(RequestContext context, ProduceRequest request, Responder<ProduceResponse> responder) {
        if (hooks.intercept(context, request, responder)) {
            return;
        }
        Unpack unpack = check == CompressionCheck.ALL
                ? Unpack.ALWAYS
                : BatchSample.of(context.connection()).next();
        long trustedMs = partitions.clock().nowMs(context.receivedAtMs());
        var call = new ProduceRequestSorter.Call(context, request, views.current(), unpack, trustedMs, hooks);
        Optional<ProduceRequestSorter.Sorted> sorted =
                UnpackForecast.of(context).isQuick(context)
                        ? ProduceRequestSorter.sort(call, UnpackBudget.ofLoop(loadedCodecs), null)
                        : Optional.empty();
        if (sorted.isPresent()) {
            appendWhenDecided(call, sorted.get(), responder);
        } else {
            ProduceRequestSorter.askAhead(call);
            responder.offload(() -> appendWhenDecided(call, sortSlowly(call, null), responder));
        }
    }

    private ProduceRequestSorter.Sorted sortSlowly(ProduceRequestSorter.Call call, Validation validation) {
        UnpackBudget budget = UnpackBudget.ofSlowThread(loadedCodecs);
        return blocks.withRoomFor(call.request(), () -> ProduceRequestSorter.sort(call, budget, validation))
                .orElseThrow();
    }

    /** Waits until the validator has caught up, if it left a batch undecided. The connection's later requests wait too. */
    private void appendWhenDecided(
            ProduceRequestSorter.Call call, ProduceRequestSorter.Sorted sorted, Responder<ProduceResponse> responder) {
        if (sorted.validation() == null || !sorted.validation().hasUndecided()) {
            append(call.context(), call.request(), sorted, responder);
            return;
        }
        CompletableFuture<? extends Validation> caughtUp = sorted.validation().catchUp();
        responder.offloadAfter(
                caughtUp,
                () -> append(
                        call.context(),
                        call.request(),
                        caughtUp.isCompletedExceptionally() ? sorted : sortSlowly(call, caughtUp.join()),
                        responder));
    }

    private void append(
            RequestContext context,
            ProduceRequest request,
            ProduceRequestSorter.Sorted sorted,
            Responder<ProduceResponse> responder) {
        if (!sorted.early().isEmpty()) {
            noteEverywhere(sorted.early());
        }
        if (sorted.toAppend().isEmpty()) {
            finish(context, request, sorted.replies(), responder);
            return;
        }
        List<IncomingBatch> batches = sorted.toAppend();
        if (sorted.validation() != null) {
            sorted.validation().conclude();
        }
        BatchSample.of(context.connection()).count(batches, context, nextBadBatchLineMs);
        UnpackForecast.of(context).learn(context, batches);
        OversizedBatches.note(context, request.acks(), batches);
        FollowersWait wait = mayWait(request)
                ? new FollowersWait(request.timeoutMs(), batches.size(), responder::awaitFollowers)
                : null;
        TopicTraffic counted = partitions.traffic();
        RequestTraffic traffic = counted == null ? null : new RequestTraffic(counted, batches);
        Gather.start(
                batches,
                batch -> partitions.ownerOf(batch.partition()),
                (turn, part) -> {
                    ShardAppends shard = shards.get(part.shard().index());
                    for (int i = 0; i < part.size(); i++) {
                        int item = part.place(i);
                        IncomingBatch batch = batches.get(item);
                        countClient(partitions.wiringOf(part.shard()), batch, context);
                        partitions.uses().written(batch.partition().topic(), turn.nowMs());
                        shard.append(
                                batch,
                                context,
                                request.acks(),
                                turn,
                                new BatchReply(part, item, batch, shard.order(), turn, wait));
                    }
                },
                new Gather.Ending<>(
                        appended -> {
                            if (traffic != null) {
                                traffic.count(appended);
                            }
                            for (int i = 0; i < appended.size(); i++) {
                                sorted.replies().set(batches.get(i).place(), appended.get(i));
                            }
                            finish(context, request, sorted.replies(), responder);
                        },
                        place -> AppendReply.refused(ErrorCode.UNKNOWN_SERVER_ERROR),
                        responder::fail));
    }

    /** A topic's id does not tell its shard. The note arrives there before the connection's next batch. */
    private void noteEverywhere(List<RetryOrder.Early> refused) {
        for (ShardAppends shard : shards) {
            shard.table()
                    .shard()
                    .send(turn -> refused.forEach(one -> shard.order().refused(one.writer(), one.sequence(), turn)));
        }
    }

    private static void countClient(ShardWiring shard, IncomingBatch batch, RequestContext context) {
        if (shard.countsClientsOf(batch.partition()) && batch.admission() instanceof Admission.Admitted admitted) {
            shard.clients().count(batch.partition(), context, admitted.batch());
        }
    }

    /** True if the request may have to wait for followers. A cluster with a single broker has none. */
    private boolean mayWait(ProduceRequest request) {
        return request.acks() == ACKS_ALL
                && views.current().image().nodes().brokers().size() > 1;
    }

    private void finish(
            RequestContext context,
            ProduceRequest request,
            List<AppendReply> replies,
            Responder<ProduceResponse> responder) {
        partitions.jobs().requests().answered(context.receivedAtMs(), context.requestBytes());
        quotas.produced(context, throttleTimeMs -> {
            try {
                answer(context, request, replies, responder, throttleTimeMs);
            } catch (RuntimeException e) {
                responder.fail(e);
            }
        });
    }

    private void answer(
            RequestContext context,
            ProduceRequest request,
            List<AppendReply> replies,
            Responder<ProduceResponse> responder,
            int throttleTimeMs) {
        if (request.acks() == 0) {
            finishUnacknowledged(context, request, replies, responder, throttleTimeMs);
            return;
        }
        responder.sendThrottled(response(context, request, replies).throttleTimeMs(throttleTimeMs), throttleTimeMs);
    }

    private ProduceResponse response(RequestContext context, ProduceRequest request, List<AppendReply> replies) {
        return new ProduceResponseBuilder(
                        views.current(),
                        context.apiVersion(),
                        context.connection().listenerName())
                .response(request, replies);
    }

    /**
     * Sends nothing after a request with acks=0. If something went wrong, only closing the connection can tell the
     * client.
     */
    private void finishUnacknowledged(
            RequestContext context,
            ProduceRequest request,
            List<AppendReply> replies,
            Responder<ProduceResponse> responder,
            int throttleTimeMs) {
        Map<ErrorCode, Integer> partitionsByError = new EnumMap<>(ErrorCode.class);
        for (AppendReply reply : replies) {
            if (reply instanceof AppendReply.Refused refused) {
                partitionsByError.merge(refused.error(), 1, Integer::sum);
            }
        }
        if (partitionsByError.isEmpty()) {
            responder.sendNothingThrottled(throttleTimeMs);
        } else {
            String errors = partitionsByError.entrySet().stream()
                    .map(entry -> entry.getKey() + " for " + entry.getValue() + " of its partitions")
                    .collect(Collectors.joining(", "));
            RequestRefusals.note(context, request, response(context, request, replies), views.current()::nameOf);
            responder.closeConnection("a Produce request with acks=0 failed: " + errors);
        }
    }

    @Override
    public Optional<ProduceResponse> failure(RequestContext context, ProduceRequest request, ErrorCode error) {
        List<AppendReply> replies = new ArrayList<>();
        request.topicData()
                .forEach(topic -> topic.partitionData().forEach(partition -> replies.add(AppendReply.refused(error))));
        return request.acks() == 0 ? Optional.empty() : Optional.of(response(context, request, replies));
    }
}
