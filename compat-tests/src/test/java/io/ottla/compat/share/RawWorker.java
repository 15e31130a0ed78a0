package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;

/** A member of a share group that sends single requests. It counts the epochs of its session. */
final class RawWorker {
    static final int ACCEPT = 1;
    static final int RELEASE = 2;
    static final int REJECT = 3;
    static final int RENEW = 4;
    private static final int VERSION = 2;

    private final ShareConnection connection;
    private final String groupId;
    private final String memberId = Uuid.randomUuid().toString();
    private final Uuid topicId;
    private int epoch;

    RawWorker(ShareConnection connection, String groupId, Uuid topicId) {
        this.connection = connection;
        this.groupId = groupId;
        this.topicId = topicId;
    }

    /** Opens a session for partitions that have nothing to deliver, and waits until the broker has loaded them. */
    RawWorker open(int... partitions) {
        Await.until(WorkQueue.SOON, () -> "a session", () -> {
            List<PartitionData> answers = partitions(send(
                    fetch(partitions).setShareSessionEpoch(0).setMinBytes(0).setMaxWaitMs(50)));
            return answers.stream().filter(answer -> answer.errorCode() == 0).count() == partitions.length;
        });
        return this;
    }

    /** The next ShareFetch of the session. It waits for records. */
    ShareFetchRequestData fetch(int... partitions) {
        var topic = new ShareFetchRequestData.FetchTopic().setTopicId(topicId);
        for (int partition : partitions) {
            topic.partitions().add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(partition));
        }
        var request = new ShareFetchRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setShareSessionEpoch(epoch)
                .setMaxWaitMs(10_000)
                .setMinBytes(1)
                .setMaxRecords(500)
                .setBatchSize(500);
        request.topics().add(topic);
        return request;
    }

    /** The next ShareFetch, with an acknowledgement for partition 0. */
    ShareFetchRequestData fetchAfter(long firstOffset, long lastOffset, int... types) {
        ShareFetchRequestData request = fetch(0);
        request.topics()
                .find(topicId)
                .partitions()
                .find(0)
                .acknowledgementBatches()
                .add(new ShareFetchRequestData.AcknowledgementBatch()
                        .setFirstOffset(firstOffset)
                        .setLastOffset(lastOffset)
                        .setAcknowledgeTypes(bytes(types)));
        return request;
    }

    /** The next ShareAcknowledge, for partition 0. */
    ShareAcknowledgeRequestData acknowledgement(long firstOffset, long lastOffset, int... types) {
        var topic = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(topicId);
        topic.partitions()
                .add(new ShareAcknowledgeRequestData.AcknowledgePartition()
                        .setAcknowledgementBatches(List.of(new ShareAcknowledgeRequestData.AcknowledgementBatch()
                                .setFirstOffset(firstOffset)
                                .setLastOffset(lastOffset)
                                .setAcknowledgeTypes(bytes(types)))));
        var request = new ShareAcknowledgeRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setShareSessionEpoch(epoch);
        request.topics().add(topic);
        return request;
    }

    private static List<Byte> bytes(int... types) {
        return Arrays.stream(types).mapToObj(type -> (byte) type).toList();
    }

    ShareFetchResponseData send(ShareFetchRequestData request) {
        var response = (ShareFetchResponseData) connection.ask(VERSION, request).data();
        if (response.errorCode() == 0) {
            epoch = request.shareSessionEpoch() + 1;
        }
        return response;
    }

    /** Returns the error of the request, or else that of its partition. */
    Errors errorOf(ShareAcknowledgeRequestData request) {
        var response =
                (ShareAcknowledgeResponseData) connection.ask(VERSION, request).data();
        if (response.errorCode() != 0) {
            return Errors.forCode(response.errorCode());
        }
        epoch = request.shareSessionEpoch() + 1;
        return Errors.forCode(
                response.responses().find(topicId).partitions().getFirst().errorCode());
    }

    /** Returns the error of the request, or else that of its first partition. The request hardly waits. */
    Errors errorOf(ShareFetchRequestData request) {
        ShareFetchResponseData response = send(request.setMaxWaitMs(10));
        List<PartitionData> answers = partitions(response);
        return Errors.forCode(
                answers.isEmpty() ? response.errorCode() : answers.getFirst().errorCode());
    }

    Errors acknowledge(long firstOffset, long lastOffset, int... types) {
        return errorOf(acknowledgement(firstOffset, lastOffset, types));
    }

    /** Fetches from partition 0 until there are records. */
    List<String> take() {
        List<String> ranges = new ArrayList<>();
        Await.until(WorkQueue.SOON, () -> "records", () -> ranges.addAll(take(fetch(0).setMaxWaitMs(100))));
        return ranges;
    }

    /** Sends the request, and returns the acquired ranges. "0-9 x2" is the second delivery of the offsets 0 to 9. */
    List<String> take(ShareFetchRequestData request) {
        ShareFetchResponseData response = send(request);
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.NONE);
        assertThat(partitions(response))
                .allMatch(answer -> answer.errorCode() == 0 && answer.acknowledgeErrorCode() == 0);
        return partitions(response).stream()
                .flatMap(answer -> answer.acquiredRecords().stream())
                .map(range -> range.firstOffset() + "-" + range.lastOffset() + " x" + range.deliveryCount())
                .toList();
    }

    /** The ranges that can be acquired now. */
    List<String> takeNow() {
        return take(fetch(0).setMaxWaitMs(0));
    }

    static List<PartitionData> partitions(ShareFetchResponseData response) {
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    void disconnect() {
        connection.close();
    }
}
