package io.ottla.broker.coordinator.group.consumer;

import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest.TopicPartitions;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A member of the group in {@link ConsumerGroupSimulationTest}. It goes on consuming revoked partitions for a while. If
 * a heartbeat gets no answer, the next one has all fields. Heartbeats may arrive late, but they arrive in order.
 */
final class SimulatedConsumer {
    final String memberId;
    final Optional<String> instanceId;
    /** The partitions that the member consumes, each as the topic's id, a space and the partition's number. */
    TreeSet<String> owned = new TreeSet<>();
    /** The partitions that the coordinator last assigned to the member, in the same form. */
    TreeSet<String> assigned = new TreeSet<>();

    List<String> topics;
    String regex = "";
    int epoch;
    private boolean mustSendAll = true;
    private boolean mustReportOwned;

    /** The newest request without an answer. Answers to older ones are ignored. */
    ConsumerGroupHeartbeatRequest awaited;

    final Deque<ConsumerGroupHeartbeatRequest> onTheWay = new ArrayDeque<>();

    SimulatedConsumer(String memberId, Optional<String> instanceId, List<String> topics) {
        this.memberId = memberId;
        this.instanceId = instanceId;
        this.topics = topics;
    }

    boolean hasPending() {
        return !owned.equals(assigned);
    }

    /** Gives up revoked partitions and takes new ones. */
    void settle() {
        if (hasPending()) {
            owned = new TreeSet<>(assigned);
            mustReportOwned = true;
        }
    }

    void wants(List<String> newTopics, String newRegex) {
        topics = newTopics;
        regex = newRegex;
        mustSendAll = true;
    }

    void send() {
        ConsumerGroupHeartbeatRequest request = new ConsumerGroupHeartbeatRequest()
                .groupId("g")
                .memberId(memberId)
                .instanceId(instanceId.orElse(null))
                .memberEpoch(epoch);
        request.topicPartitions(null);
        if (mustSendAll || epoch == 0) {
            request.rebalanceTimeoutMs(30_000)
                    .subscribedTopicNames(topics)
                    .subscribedTopicRegex(regex)
                    .topicPartitions(epoch == 0 ? new ArrayList<>() : partitions());
        } else if (mustReportOwned) {
            request.topicPartitions(partitions());
        }
        awaited = request;
        onTheWay.add(request);
    }

    /** Stops waiting for the answer. */
    void timeOut() {
        awaited = null;
        mustSendAll = true;
    }

    private List<TopicPartitions> partitions() {
        SortedMap<String, List<Integer>> byTopic = new TreeMap<>();
        for (String partition : owned) {
            String[] parts = partition.split(" ", -1);
            byTopic.computeIfAbsent(parts[0], absent -> new ArrayList<>()).add(Integer.parseInt(parts[1]));
        }
        List<TopicPartitions> partitions = new ArrayList<>();
        byTopic.forEach((topic, ofTopic) ->
                partitions.add(new TopicPartitions().topicId(Uuid.parse(topic)).partitions(ofTopic)));
        return partitions;
    }

    void answered(ConsumerGroupHeartbeatRequest request, ConsumerGroupHeartbeatResponse response) {
        if (request != awaited) {
            return;
        }
        awaited = null;
        if (response.errorCode() != ErrorCode.NONE.code()) {
            abandon();
            return;
        }
        if (epoch > 0 && response.memberEpoch() < epoch) {
            throw new AssertionError(memberId + " went back from " + epoch + " to " + response.memberEpoch());
        }
        epoch = response.memberEpoch();
        mustSendAll &= request.rebalanceTimeoutMs() == -1;
        mustReportOwned &=
                request.topicPartitions() == null || !request.topicPartitions().equals(partitions());
        if (response.assignment() != null) {
            assigned = new TreeSet<>();
            response.assignment()
                    .topicPartitions()
                    .forEach(topic ->
                            topic.partitions().forEach(partition -> assigned.add(topic.topicId() + " " + partition)));
            // The client takes new partitions at once, unless some are revoked. Then it keeps its old ones until the
            // test calls settle().
            boolean givesUp = !assigned.containsAll(owned);
            if (!givesUp) {
                settle();
            }
        }
    }

    /** Gives up all partitions after being fenced or removed, and joins again. */
    void abandon() {
        owned = new TreeSet<>();
        assigned = new TreeSet<>();
        epoch = 0;
        mustSendAll = true;
        mustReportOwned = false;
    }
}
