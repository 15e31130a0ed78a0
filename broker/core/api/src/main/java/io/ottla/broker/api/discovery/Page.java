package io.ottla.broker.api.discovery;

import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeTopicPartitionsResponse;
import io.ottla.wire.message.DescribeTopicPartitionsResponse.Cursor;
import io.ottla.wire.message.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponsePartition;
import io.ottla.wire.message.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic;
import java.util.ArrayList;
import java.util.List;

/**
 * Fills one response with topics, up to a limited number of partitions. If partitions are left, the response has a
 * cursor, at which the client's next request begins. An instance serves one request.
 */
final class Page {
    private final ClientView view;
    private final Access access;
    private final List<DescribeTopicPartitionsResponseTopic> topics = new ArrayList<>();
    private Cursor next;
    private int partitionsLeft;

    Page(ClientView view, Access access, int partitionsMax) {
        this.view = view;
        this.access = access;
        this.partitionsLeft = partitionsMax;
    }

    /**
     * Adds the topic's partitions from {@code firstPartition} on, as many as fit. The cursor never names a topic that
     * is hidden from the client.
     *
     * @param onlyIfExists true if the client asked for all topics. Topics that do not exist, or that are hidden from
     *     the client, are then skipped. Otherwise, the response has an error for each of them
     * @return false when the page is full; the cursor is then at the first partition that is left
     */
    boolean add(String name, int firstPartition, boolean onlyIfExists) {
        if (!mayDescribe(name, onlyIfExists)) {
            if (!onlyIfExists) {
                topics.add(new DescribeTopicPartitionsResponseTopic()
                        .name(name)
                        .errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()));
            }
            return true;
        }
        if (partitionsLeft == 0) {
            next = new Cursor().topicName(name).partitionIndex(0);
            return false;
        }
        TopicImage topic = view.image().topics().topic(name);
        if (topic == null) {
            if (!onlyIfExists) {
                topics.add(missing(name));
            }
            return true;
        }
        int end = (int) Math.min(topic.partitions().size(), (long) firstPartition + partitionsLeft);
        List<DescribeTopicPartitionsResponsePartition> partitions = new ArrayList<>();
        for (int id = firstPartition; id < end; id++) {
            partitions.add(partition(id, topic.partition(id)));
        }
        partitionsLeft -= partitions.size();
        topics.add(answer(name).topicId(topic.id()).partitions(partitions));
        if (end < topic.partitions().size()) {
            next = new Cursor().topicName(name).partitionIndex(end);
            return false;
        }
        return true;
    }

    DescribeTopicPartitionsResponse response() {
        return new DescribeTopicPartitionsResponse().topics(topics).nextCursor(next);
    }

    /**
     * Tells if the client may describe a topic.
     *
     * @param isOneOfAll true if the client asked for all topics. The audit log then shows no refusal
     */
    private boolean mayDescribe(String name, boolean isOneOfAll) {
        return isOneOfAll
                ? access.sees(Operation.DESCRIBE, ResourceKind.TOPIC, name)
                : access.may(Operation.DESCRIBE, ResourceKind.TOPIC, name);
    }

    private DescribeTopicPartitionsResponseTopic missing(String name) {
        ErrorCode error = TopicNames.validate(name).isPresent()
                ? ErrorCode.INVALID_TOPIC_EXCEPTION
                : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        return answer(name).errorCode(error.code());
    }

    private DescribeTopicPartitionsResponseTopic answer(String name) {
        return new DescribeTopicPartitionsResponseTopic()
                .name(name)
                .isInternal(InternalTopics.contains(name))
                .topicAuthorizedOperations(AuthorizedOperations.ofTopic(access, name));
    }

    private DescribeTopicPartitionsResponsePartition partition(int id, PartitionRegistration partition) {
        return new DescribeTopicPartitionsResponsePartition()
                .partitionIndex(id)
                .leaderId(view.node(partition.leader()).map(Node::id).orElse(ClientView.NO_NODE))
                .leaderEpoch(partition.leaderEpoch())
                .replicaNodes(partition.replicas().toList())
                .isrNodes(partition.isr().toList())
                .eligibleLeaderReplicas(partition.elr().toList())
                .lastKnownElr(partition.lastKnownElr().toList())
                .offlineReplicas(view.offlineReplicas(partition));
    }
}
