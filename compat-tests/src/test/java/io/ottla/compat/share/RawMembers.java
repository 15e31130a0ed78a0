package io.ottla.compat.share;

import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Await;
import java.util.List;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Sends the heartbeats of one share group's members, without the retries of a client. */
final class RawMembers implements AutoCloseable {
    private final ShareConnection connection;
    private final String groupId;

    RawMembers(QueueBroker broker, String groupId) {
        this.connection = new ShareConnection(broker.target());
        this.groupId = groupId;
        // This call waits until the group's coordinator has loaded.
        Clients.get(broker.admin().listConsumerGroupOffsets(groupId).partitionsToOffsetAndMetadata());
    }

    ShareGroupHeartbeatResponseData heartbeat(String memberId, int epoch, String... topics) {
        var request = new ShareGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setMemberEpoch(epoch)
                .setSubscribedTopicNames(topics.length == 0 ? null : List.of(topics));
        return (ShareGroupHeartbeatResponseData) connection.ask(1, request).data();
    }

    Errors errorOf(String memberId, int epoch, String... topics) {
        return Errors.forCode(heartbeat(memberId, epoch, topics).errorCode());
    }

    /** Joins, or joins again, and returns the member's partitions. */
    List<Integer> join(String memberId, String... topics) {
        return heartbeat(memberId, 0, topics).assignment().topicPartitions().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    void awaitPartitions(int count, String memberId, String... topics) {
        Await.until(
                WorkQueue.SOON,
                () -> count + " partitions for " + memberId,
                () -> join(memberId, topics).size() == count);
    }

    @Override
    public void close() {
        connection.close();
    }
}
