package io.ottla.broker.api.produce;

import io.ottla.broker.api.produce.RecordValidator.Validation;
import io.ottla.broker.coordinator.guard.ClientProtocol;
import io.ottla.broker.coordinator.guard.TransactionalBatch;
import io.ottla.broker.coordinator.transaction.TransactionalProducer;
import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.batch.BatchAdmission;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.BatchRules;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TimestampType;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.ProduceRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the batches of a Produce request. Refuses some at once, and lets the others go to their partitions. The checks
 * have the same order as in Kafka. A check may correct the largest timestamp in a batch's header. Nothing else in the
 * request changes.
 */
final class ProduceRequestSorter {
    private static final int FIRST_VERSION_BY_TOPIC_ID = 13;
    private static final ByteBuffer NO_BYTES = ByteBuffer.allocate(0);

    /** The client id of Kafka's own administration tools. Clients with this id may write to internal topics. */
    private static final String ADMIN_CLIENT_ID = "__admin_client";

    private ProduceRequestSorter() {}

    /**
     * The replies to batches that were refused at once, and the other batches.
     *
     * @param replies one for each partition of the request, in order; null for those in {@code toAppend}
     * @param early the idempotent batches that were refused since their partitions are unknown
     * @param validation null unless a topic of the request validates its records
     */
    record Sorted(
            List<AppendReply> replies,
            List<IncomingBatch> toAppend,
            List<RetryOrder.Early> early,
            Validation validation) {}

    /**
     * @param unpack says if the request's compressed batches are unpacked
     * @param trustedMs the time of the request's arrival, corrected if the machine's clock is wrong
     */
    record Call(
            RequestContext context,
            ProduceRequest request,
            ClusterView view,
            BatchRules.Unpack unpack,
            long trustedMs,
            ProduceHooks hooks) {
        /** A producer's own timestamps are compared with the later time: the machine may just have woken from sleep. */
        long nowMs(BatchRules rules) {
            return rules.timestamps().type() == TimestampType.LOG_APPEND_TIME
                    ? trustedMs
                    : Math.max(trustedMs, context.receivedAtMs());
        }
    }

    /** Asks a plug-in for the rights that {@link #sort} needs. The threads for slow requests do not wait for it. */
    static void askAhead(Call call) {
        Access access = call.context().access();
        if (access.waits()) {
            TopicsImage topics = call.view().image().topics();
            boolean byId = call.context().apiVersion() >= FIRST_VERSION_BY_TOPIC_ID;
            for (ProduceRequest.TopicProduceData topic : call.request().topicData()) {
                boolean unused = mayWrite(access, byId ? nameOf(topics.topic(topic.topicId())) : topic.name());
            }
        }
    }

    /**
     * Sorts a request, unless that takes too long for the calling thread.
     *
     * @param given null to begin a validation when a topic needs one
     * @return empty when the budget is an I/O loop's, and the batches exceed it or their validation is slow
     */
    static Optional<Sorted> sort(Call call, UnpackBudget budget, Validation given) {
        Validation validation = given;
        RequestContext context = call.context();
        ProduceRequest request = call.request();
        ClusterView view = call.view();
        ErrorCode forAll = requestError(request);
        int partitions = partitions(request);
        List<AppendReply> replies = new ArrayList<>(partitions);
        List<IncomingBatch> toAppend = new ArrayList<>(partitions);
        List<RetryOrder.Early> early = new ArrayList<>(0);
        TopicsImage topics = view.image().topics();
        boolean byId = context.apiVersion() >= FIRST_VERSION_BY_TOPIC_ID;
        for (ProduceRequest.TopicProduceData topic : request.topicData()) {
            TopicImage known = byId ? topics.topic(topic.topicId()) : topics.topic(topic.name());
            String name = byId ? nameOf(known) : topic.name();
            ErrorCode forTopic = forAll != ErrorCode.NONE || mayWrite(context.access(), name)
                    ? forAll
                    : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
            for (ProduceRequest.PartitionProduceData partition : topic.partitionData()) {
                ErrorCode error = forTopic;
                if (error == ErrorCode.NONE) {
                    error = name == null
                            ? ErrorCode.UNKNOWN_TOPIC_ID
                            : check(context, request, known, partition.index());
                }
                if (error != ErrorCode.NONE) {
                    replies.add(AppendReply.refused(error));
                    if (error.isRetriable()) {
                        early(topic, partition, byId).ifPresent(early::add);
                    }
                    continue;
                }
                TopicPartition target = new TopicPartition(known.name(), partition.index());
                Incoming incoming = new Incoming(call, target, partition);
                TopicSettings settings = view.settingsOf(known.name());
                if (call.hooks().validates(settings)) {
                    RecordValidator validator = call.hooks().validator().orElseThrow();
                    if (budget.isQuick() && !validator.isQuickFor(settings)) {
                        return Optional.empty();
                    }
                    validation = validation == null ? validator.begin() : validation;
                }
                Optional<Admission> admission = decide(incoming, settings, budget, validation);
                if (admission.isEmpty()) {
                    return Optional.empty();
                }
                toAppend.add(batchOf(incoming, replies.size(), known, admission.get()));
                replies.add(null);
            }
        }
        return Optional.of(new Sorted(replies, toAppend, early, validation));
    }

    private static IncomingBatch batchOf(Incoming incoming, int place, TopicImage topic, Admission admission) {
        ByteBuffer bytes = bytes(incoming.partition());
        return new IncomingBatch(
                place,
                incoming.call().context().apiVersion(),
                incoming.target(),
                topic.id(),
                bytes.remaining(),
                bytes.remaining() < RecordBatch.HEADER_SIZE
                        ? 0
                        : RecordBatch.at(bytes, bytes.position()).recordCount(),
                admission,
                BatchSequence.of(bytes),
                transaction(incoming));
    }

    private static Optional<RetryOrder.Early> early(
            ProduceRequest.TopicProduceData topic, ProduceRequest.PartitionProduceData partition, boolean byId) {
        BatchSequence sequence = BatchSequence.of(bytes(partition));
        if (sequence == null || (!byId && topic.name().length() > TopicNames.LENGTH_MAX)) {
            return Optional.empty();
        }
        RetryOrder.Writer writer = byId
                ? RetryOrder.Writer.byId(topic.topicId(), partition.index(), sequence.producerId())
                : RetryOrder.Writer.byName(topic.name(), partition.index(), sequence.producerId());
        return Optional.of(new RetryOrder.Early(writer, sequence));
    }

    private static String nameOf(TopicImage topic) {
        return topic == null ? null : topic.name();
    }

    /** @param topic null for an unknown id, which is refused later */
    private static boolean mayWrite(Access access, String topic) {
        return access.isUnlimited() || topic == null || access.may(Operation.WRITE, ResourceKind.TOPIC, topic);
    }

    private static int partitions(ProduceRequest request) {
        int count = 0;
        for (ProduceRequest.TopicProduceData topic : request.topicData()) {
            count += topic.partitionData().size();
        }
        return count;
    }

    private record Incoming(Call call, TopicPartition target, ProduceRequest.PartitionProduceData partition) {}

    /** Checks one batch. Returns empty when that exceeds the budget. */
    private static Optional<Admission> decide(
            Incoming incoming, TopicSettings topic, UnpackBudget budget, Validation validation) {
        BatchRules rules = topic.batches();
        ByteBuffer bytes = bytes(incoming.partition());
        Compression sent = compressionOf(bytes);
        Compression stored = rules.packing().isPresent() ? rules.packing().get().compression() : sent;
        boolean packed = sent != Compression.NONE;
        boolean toPack = !packed && stored != Compression.NONE;
        if (!budget.load(sent) || !budget.load(stored) || (toPack && bytes.remaining() > budget.bytesLeft())) {
            return Optional.empty();
        }
        boolean limited = packed && budget.bytesLeft() < rules.unpacking().bytesMax();
        BatchRules asked = packed ? rules.unpacking(incoming.call().unpack()) : rules;
        BatchRules allowed = limited ? asked.unpackingAtMost(budget.bytesLeft()) : asked;
        int version = incoming.call().context().apiVersion();
        long nowMs = incoming.call().nowMs(rules);
        Admission admission = !incoming.call().hooks().validates(topic)
                ? BatchAdmission.decide(bytes, version, allowed, nowMs)
                : validation.decide(
                        incoming.target(),
                        topic,
                        content -> BatchAdmission.decide(bytes, version, allowed, nowMs, content));
        if (packed || toPack) {
            budget.spend(admission, bytes.remaining());
        }
        boolean cutShort = limited
                && admission instanceof Admission.Refused refused
                && refused.error() == ErrorCode.MESSAGE_TOO_LARGE;
        return cutShort ? Optional.empty() : Optional.of(admission);
    }

    /** Bytes without a header or with an unknown compression count as uncompressed, and are refused later. */
    private static Compression compressionOf(ByteBuffer bytes) {
        return bytes.remaining() < RecordBatch.HEADER_SIZE
                ? Compression.NONE
                : Compression.forId(RecordBatch.at(bytes, bytes.position()).compressionId())
                        .orElse(Compression.NONE);
    }

    /** The transaction that the batch is part of; null when there is none. */
    private static TransactionalBatch transaction(Incoming incoming) {
        ByteBuffer bytes = bytes(incoming.partition());
        if (!isTransactional(bytes)) {
            return null;
        }
        RecordBatch batch = RecordBatch.at(bytes, bytes.position());
        return new TransactionalBatch(
                new TransactionalProducer(
                        incoming.call().request().transactionalId(), batch.producerId(), batch.producerEpoch()),
                batch.baseSequence(),
                ClientProtocol.ofProduce(incoming.call().context().apiVersion()));
    }

    /** @param topic null if the request names an unknown topic */
    private static ErrorCode check(RequestContext context, ProduceRequest request, TopicImage topic, int partition) {
        if (topic == null || topic.partition(partition) == null) {
            return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        }
        short acks = request.acks();
        if (acks < -1 || acks > 1) {
            return ErrorCode.INVALID_REQUIRED_ACKS;
        }
        boolean internal =
                InternalTopics.contains(topic.name()) && !context.clientId().equals(ADMIN_CLIENT_ID);
        return internal ? ErrorCode.INVALID_TOPIC_EXCEPTION : ErrorCode.NONE;
    }

    /** Tells if any batch of the request is marked as transactional. */
    static boolean hasTransactional(ProduceRequest request) {
        for (ProduceRequest.TopicProduceData topic : request.topicData()) {
            for (ProduceRequest.PartitionProduceData partition : topic.partitionData()) {
                if (hasTransactionalFlag(bytes(partition))) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Returns the error for the whole request. Transactional batches need a transactional id in the request. They must
     * all have the same producer id.
     */
    private static ErrorCode requestError(ProduceRequest request) {
        long producerId = RecordBatch.NO_PRODUCER_ID;
        for (ProduceRequest.TopicProduceData topic : request.topicData()) {
            for (ProduceRequest.PartitionProduceData partition : topic.partitionData()) {
                ByteBuffer bytes = bytes(partition);
                if (request.transactionalId() == null && hasTransactionalFlag(bytes)) {
                    return ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
                }
                if (request.transactionalId() == null || !isTransactional(bytes)) {
                    continue;
                }
                long batchProducerId = RecordBatch.at(bytes, bytes.position()).producerId();
                if (producerId != RecordBatch.NO_PRODUCER_ID && producerId != batchProducerId) {
                    return ErrorCode.INVALID_PRODUCER_ID_MAPPING;
                }
                producerId = batchProducerId;
            }
        }
        return ErrorCode.NONE;
    }

    /** A batch without a producer id belongs to no transaction, whatever its flag says. */
    private static boolean isTransactional(ByteBuffer bytes) {
        return hasTransactionalFlag(bytes)
                && RecordBatch.at(bytes, bytes.position()).hasProducerId();
    }

    /** Reads only the batch's header, because the batch has not been checked yet. */
    private static boolean hasTransactionalFlag(ByteBuffer bytes) {
        if (bytes.remaining() < RecordBatch.HEADER_SIZE) {
            return false;
        }
        RecordBatch batch = RecordBatch.at(bytes, bytes.position());
        return batch.magic() == RecordBatch.MAGIC && batch.isTransactional() && BatchCursor.hasCompleteBatch(bytes);
    }

    private static ByteBuffer bytes(ProduceRequest.PartitionProduceData partition) {
        return partition.records() instanceof BufferRecords records ? records.buffer() : NO_BYTES;
    }
}
