package io.ottla.broker.rest.send;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Takes the records of one request to their leaders, and follows changes of leaders. Used by the request's thread. */
final class Delivery {
    /** Covers a failover, and ends before the 60 s after which most HTTP proxies give up. */
    static final int TIMEOUT_MS = 30_000;

    /** The pause before a repetition, and between two looks for new leaders. */
    private static final int PAUSE_MS = 50;

    private final Leaders leaders;
    private final IdleWriters writers;
    private final LongSupplier steadyMs;
    private final TopicImage topic;
    private final RequestContext user;
    private final long deadlineMs;
    private final Map<Integer, Lane> lanes = new TreeMap<>();
    private final BlockingQueue<Ended> endings = new LinkedBlockingQueue<>();
    private int throttleTimeMs;

    /** A partition's records, and the call that has their open batch. */
    private static final class Lane {
        private final PartitionQueue queue;

        /** Null between two attempts. */
        private Call call;

        private long pausedUntilMs = Long.MIN_VALUE;

        Lane(PartitionQueue queue) {
            this.queue = queue;
        }
    }

    /** One Produce request. */
    private static final class Call {
        private final int leaderId;
        private final List<ProduceRequest.PartitionProduceData> batches = new ArrayList<>();

        Call(int leaderId) {
            this.leaderId = leaderId;
        }
    }

    /** @param response null if there is none */
    private record Ended(Call call, ProduceResponse response) {}

    Delivery(Leaders leaders, IdleWriters writers, LongSupplier steadyMs, TopicImage topic, RequestContext user) {
        this.leaders = leaders;
        this.writers = writers;
        this.steadyMs = steadyMs;
        this.topic = topic;
        this.user = user;
        this.deadlineMs = steadyMs.getAsLong() + TIMEOUT_MS;
    }

    /**
     * Returns when each record has its receipt.
     *
     * @return the time for which the user is throttled
     */
    int run(Collection<PartitionQueue> queues) throws InterruptedException {
        queues.forEach(queue -> lanes.put(queue.partition(), new Lane(queue)));
        while (!lanes.isEmpty()) {
            TopicImage now = leaders.views().get().image().topics().topic(topic.id());
            if (now == null) {
                giveUp(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, _ -> "The topic has been deleted");
            } else if (steadyMs.getAsLong() >= deadlineMs) {
                giveUp(
                        ErrorCode.REQUEST_TIMED_OUT,
                        queue -> "Partition " + queue.partition() + " has not acknowledged the record within "
                                + TIMEOUT_MS / 1_000 + " s, but may have it: " + queue.obstacle());
            } else {
                sendDue(now);
                for (Ended next = endings.poll(PAUSE_MS, TimeUnit.MILLISECONDS); next != null; next = endings.poll()) {
                    take(next);
                }
            }
        }
        return throttleTimeMs;
    }

    /** A batch goes to a new leader at once. The former one may be cut off, and would cost a whole timeout. */
    private void sendDue(TopicImage now) throws InterruptedException {
        Map<Integer, Call> calls = new TreeMap<>();
        for (Lane lane : lanes.values()) {
            int leaderId = now.partition(lane.queue.partition()).leader();
            boolean isDue =
                    lane.call == null ? steadyMs.getAsLong() >= lane.pausedUntilMs : lane.call.leaderId != leaderId;
            if (leaderId < 0) {
                lane.queue.heldUpBy("it has no leader");
            } else if (isDue && findWriter(lane.queue)) {
                lane.call = calls.computeIfAbsent(leaderId, Call::new);
                lane.call.batches.add(new ProduceRequest.PartitionProduceData()
                        .index(lane.queue.partition())
                        .records(new BufferRecords(lane.queue.nextAttempt())));
            }
        }
        for (Call call : calls.values()) {
            var data = new ProduceRequest.TopicProduceData()
                    .name(topic.name())
                    .topicId(topic.id())
                    .partitionData(call.batches);
            var _ = leaders.produce(call.leaderId, data, user)
                    .whenComplete((response, _) -> endings.add(new Ended(call, response)));
        }
    }

    private boolean findWriter(PartitionQueue queue) throws InterruptedException {
        if (queue.writer().isEmpty()) {
            writers.take(keyOf(queue)).ifPresent(queue::writeBy);
        }
        if (queue.writer().isEmpty()) {
            newProducerId()
                    .ifPresentOrElse(
                            id -> queue.writeBy(Writer.first(id)),
                            () -> queue.heldUpBy("no controller hands out producer ids"));
        }
        return queue.writer().isPresent();
    }

    private OptionalLong newProducerId() throws InterruptedException {
        try {
            return leaders.newProducerId().get(deadlineMs - steadyMs.getAsLong(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException unavailable) {
            return OptionalLong.empty();
        }
    }

    private void take(Ended ended) {
        Map<Integer, ProduceResponse.PartitionProduceResponse> responses = new HashMap<>();
        if (ended.response() != null) {
            throttleTimeMs = Math.max(throttleTimeMs, ended.response().throttleTimeMs());
            ended.response().responses().stream()
                    .flatMap(ofTopic -> ofTopic.partitionResponses().stream())
                    .forEach(response -> responses.put(response.index(), response));
        }
        for (ProduceRequest.PartitionProduceData batch : ended.call().batches) {
            Lane lane = lanes.get(batch.index());
            if (lane == null || !ended.call().equals(lane.call)) {
                continue;
            }
            lane.call = null;
            var response = responses.get(batch.index());
            if (response == null) {
                lane.queue.heldUpBy("broker " + ended.call().leaderId + " does not respond");
            }
            if (response == null || !lane.queue.answered(response)) {
                lane.pausedUntilMs = steadyMs.getAsLong() + PAUSE_MS;
            }
            if (lane.queue.isDone()) {
                end(lane.queue);
            }
        }
    }

    private void giveUp(ErrorCode error, Function<PartitionQueue, String> message) {
        for (Lane lane : List.copyOf(lanes.values())) {
            lane.queue.giveUp(error, message.apply(lane.queue));
            end(lane.queue);
        }
    }

    private void end(PartitionQueue queue) {
        lanes.remove(queue.partition());
        queue.writer().ifPresent(writer -> writers.add(keyOf(queue), writer));
    }

    private IdleWriters.Key keyOf(PartitionQueue queue) {
        return new IdleWriters.Key(topic.id(), queue.partition());
    }
}
