package io.ottla.broker.api.share;

import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.share.QueueFigures;
import io.ottla.broker.data.share.SharePartitions;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.PermittedCall;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ShareAcknowledgeRequest;
import io.ottla.wire.message.ShareAcknowledgeResponse;
import io.ottla.wire.message.ShareFetchRequest;
import io.ottla.wire.message.ShareFetchResponse;
import io.ottla.wire.message.ShareFetchResponse.PartitionData;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A share group on a simulated broker. Its topic has two partitions, on different shards. */
final class SimulatedQueue {
    static final String TOPIC = "orders";
    static final int WAIT_MS = 60_000;
    static final byte ACCEPT = 1;
    static final byte RELEASE = 2;
    static final byte REJECT = 3;
    static final String GROUP = "workers";
    private static final short VERSION = 2;

    final SimulatedBroker broker;
    final Requests requests;
    final Uuid topicId;
    final FakeStates states = new FakeStates();

    /** Each entry confirms the writing of one dead letter. */
    final List<Runnable> letters = new ArrayList<>();

    final SharePartitions shares;

    private final ShareFetchHandler handler;
    private int workers;

    SimulatedQueue() {
        this(SimulatedBroker.start(2), Optional.empty());
    }

    /** @param coordinator takes the place of {@link #states} */
    SimulatedQueue(SimulatedBroker broker, Optional<ShareStates> coordinator) {
        this(broker, coordinator, StateBudget.unlimited());
    }

    SimulatedQueue(SimulatedBroker broker, Optional<ShareStates> coordinator, StateBudget ofSessions) {
        this.broker = broker;
        requests = new Requests(broker);
        topicId = broker.createTopic(TOPIC, 2);
        shares = new SharePartitions(
                broker.service.partitions(),
                broker.service.views(),
                coordinator.orElse(states),
                () -> (group, source, records, turn, done) -> letters.add(() -> done.done(1, turn)),
                ofSessions);
        handler = new ShareFetchHandler(shares, requests.quotas, 1 << 20);
        setShareVersion(2);
    }

    void setShareVersion(int level) {
        publish(new FeatureLevelRecord().name("share.version").featureLevel((short) level));
    }

    void set(String key, String value) {
        setWithoutSettling(key, value);
        broker.settle();
    }

    void setWithoutSettling(String key, String value) {
        broker.apply(new ConfigRecord()
                .resourceType(ConfigResource.Type.GROUP.id())
                .resourceName(GROUP)
                .name(key)
                .value(value));
        broker.publishWithoutSettling();
    }

    private void publish(ApiMessage record) {
        broker.apply(record);
        broker.publishWithoutSettling();
        broker.settle();
    }

    /** Appends one batch for each value. */
    void append(int partition, String... values) {
        requests.appendAll(TOPIC, partition, values);
    }

    void letStatesAnswer() {
        states.letGo();
        broker.settle();
    }

    List<QueueFigures> figures() {
        CompletableFuture<List<QueueFigures>> figures = shares.figures();
        broker.settle();
        return figures.resultNow();
    }

    Worker worker(int... partitions) {
        workers++;
        return new Worker(workers, partitions);
    }

    /** A member with a connection of its own. It remembers the answer to its last request. */
    final class Worker {
        Access access = Access.UNLIMITED;
        Answered<ShareFetchResponse> last;

        private final ConnectionInfo connection;
        private final int[] partitions;
        private int epoch;

        private Worker(int number, int[] partitions) {
            this.connection = new ConnectionInfo(
                    number, SimulatedBroker.LISTENER, Calls.CONNECTION.local(), Calls.CONNECTION.remote());
            this.partitions = partitions;
        }

        Worker fetch() {
            return fetch(request -> {});
        }

        Worker fetch(Consumer<ShareFetchRequest> change) {
            var wanted = Arrays.stream(partitions)
                    .mapToObj(index -> new ShareFetchRequest.FetchPartition().partitionIndex(index))
                    .toList();
            ShareFetchRequest request = new ShareFetchRequest()
                    .groupId(GROUP)
                    .memberId("member-" + connection.id())
                    .shareSessionEpoch(epoch++)
                    .maxWaitMs(WAIT_MS)
                    .minBytes(1)
                    .maxRecords(500)
                    .batchSize(500)
                    .topics(List.of(
                            new ShareFetchRequest.FetchTopic().topicId(topicId).partitions(wanted)));
            change.accept(request);
            last = new Answered<>(VERSION);
            PermittedCall.handle(handler, context(), request, last);
            broker.settle();
            return this;
        }

        /** Acknowledges a record of the worker's first partition, and fetches nothing. */
        Worker acknowledge(long offset, byte type) {
            var batch = new ShareFetchRequest.AcknowledgementBatch()
                    .firstOffset(offset)
                    .lastOffset(offset)
                    .acknowledgeTypes(List.of(type));
            return fetch(request -> request.maxRecords(0)
                    .topics()
                    .getFirst()
                    .partitions()
                    .getFirst()
                    .acknowledgementBatches(List.of(batch)));
        }

        /** Accepts a record of the worker's first partition by ShareAcknowledge, and returns the partition's answer. */
        ShareAcknowledgeResponse.PartitionData acceptAlone(long offset) {
            var batch = new ShareAcknowledgeRequest.AcknowledgementBatch()
                    .firstOffset(offset)
                    .lastOffset(offset)
                    .acknowledgeTypes(List.of(ACCEPT));
            var partition = new ShareAcknowledgeRequest.AcknowledgePartition()
                    .partitionIndex(partitions[0])
                    .acknowledgementBatches(List.of(batch));
            var request = new ShareAcknowledgeRequest()
                    .groupId(GROUP)
                    .memberId("member-" + connection.id())
                    .shareSessionEpoch(epoch++)
                    .topics(List.of(new ShareAcknowledgeRequest.AcknowledgeTopic()
                            .topicId(topicId)
                            .partitions(List.of(partition))));
            var answer = new Answered<ShareAcknowledgeResponse>(VERSION);
            PermittedCall.handle(new ShareAcknowledgeHandler(shares), context(), request, answer);
            broker.settle();
            return answer.response().responses().getFirst().partitions().getFirst();
        }

        private RequestContext context() {
            return new RequestContext(connection, Principal.ANONYMOUS, VERSION, 1, "test", 100, broker.nowMs(), access);
        }

        void disconnect() {
            connection.attachments().closed();
            broker.settle();
        }

        boolean waits() {
            return !last.isAnswered();
        }

        /** The acquired ranges. "1:0-9 x2" is the second delivery of the offsets 0 to 9 of partition 1. */
        List<String> acquired() {
            return answers().stream()
                    .flatMap(answer -> answer.acquiredRecords().stream()
                            .map(range -> "%d:%d-%d x%d"
                                    .formatted(
                                            answer.partitionIndex(),
                                            range.firstOffset(),
                                            range.lastOffset(),
                                            range.deliveryCount())))
                    .toList();
        }

        List<PartitionData> answers() {
            return last.response().responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .toList();
        }

        ErrorCode fetchError() {
            return ErrorCode.forCode(answers().getFirst().errorCode());
        }

        ErrorCode acknowledgeError() {
            return ErrorCode.forCode(answers().getFirst().acknowledgeErrorCode());
        }
    }
}
