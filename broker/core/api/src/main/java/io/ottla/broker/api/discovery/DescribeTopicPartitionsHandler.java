package io.ottla.broker.api.discovery;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeTopicPartitionsRequest;
import io.ottla.wire.message.DescribeTopicPartitionsRequest.TopicRequest;
import io.ottla.wire.message.DescribeTopicPartitionsResponse;
import io.ottla.wire.message.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * DescribeTopicPartitions, version 0 (KIP-966): describes topics and their partitions, in pages. Topics are listed in
 * the order of their names. A request without names asks for all topics. If partitions are left, the response contains
 * a cursor. The client's next request begins at the cursor.
 */
final class DescribeTopicPartitionsHandler
        implements ApiHandler<DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse> {
    private final Supplier<ClusterImage> images;
    private final NodeAddresses addresses;
    private final int partitionsMax;

    /** @param partitionsMax the most partitions in a response, whatever limit the client sets */
    DescribeTopicPartitionsHandler(Supplier<ClusterImage> images, NodeAddresses addresses, int partitionsMax) {
        this.images = images;
        this.addresses = addresses;
        this.partitionsMax = partitionsMax;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_TOPIC_PARTITIONS;
    }

    /** Permits the whole request, since {@link Page} checks the client's right to each topic. */
    @Override
    public Permit<DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse> permit(
            RequestContext context, DescribeTopicPartitionsRequest request) {
        return Permit.whole();
    }

    @Override
    public void handle(
            RequestContext context,
            DescribeTopicPartitionsRequest request,
            Responder<DescribeTopicPartitionsResponse> responder) {
        if (!isValid(request)) {
            responder.send(failed(request, ErrorCode.INVALID_REQUEST));
            return;
        }
        ClientView view = new ClientView(images.get(), addresses, context.connection());
        int limit = Math.max(1, Math.min(partitionsMax, request.responsePartitionLimit()));
        Page page = new Page(view, context.access(), limit);
        boolean all = request.topics().isEmpty();
        DescribeTopicPartitionsRequest.Cursor cursor = request.cursor();
        for (String name : all ? allNames(view, cursor) : names(request)) {
            boolean atCursor = cursor != null && name.equals(cursor.topicName());
            if (!page.add(name, atCursor ? cursor.partitionIndex() : 0, all)) {
                break;
            }
        }
        responder.send(page.response());
    }

    @Override
    public Optional<DescribeTopicPartitionsResponse> failure(
            RequestContext context, DescribeTopicPartitionsRequest request, ErrorCode error) {
        return Optional.of(failed(request, error));
    }

    private static boolean isValid(DescribeTopicPartitionsRequest request) {
        DescribeTopicPartitionsRequest.Cursor cursor = request.cursor();
        return cursor == null
                || (cursor.partitionIndex() >= 0
                        && (request.topics().isEmpty() || names(request).contains(cursor.topicName())));
    }

    private static Collection<String> allNames(ClientView view, DescribeTopicPartitionsRequest.Cursor cursor) {
        var topics = view.image().topics().byName();
        return (cursor == null ? topics : topics.tailMap(cursor.topicName(), true)).keySet();
    }

    /** The names, from the cursor on. */
    private static NavigableSet<String> names(DescribeTopicPartitionsRequest request) {
        NavigableSet<String> names = new TreeSet<>();
        request.topics().stream().map(TopicRequest::name).forEach(names::add);
        return request.cursor() == null ? names : names.tailSet(request.cursor().topicName(), true);
    }

    private static DescribeTopicPartitionsResponse failed(DescribeTopicPartitionsRequest request, ErrorCode error) {
        List<DescribeTopicPartitionsResponseTopic> topics = request.topics().stream()
                .map(topic -> new DescribeTopicPartitionsResponseTopic()
                        .name(topic.name())
                        .errorCode(error.code()))
                .toList();
        return new DescribeTopicPartitionsResponse().topics(topics);
    }
}
