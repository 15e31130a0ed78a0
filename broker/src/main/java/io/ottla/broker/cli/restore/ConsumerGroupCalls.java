package io.ottla.broker.cli.restore;

import io.ottla.storage.remote.SavedOffset;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.ottla.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.ottla.wire.message.OffsetCommitResponse;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Serves classic, consumer and streams groups alike. The first member gives a restored group its type. */
record ConsumerGroupCalls(Target target, String groupId) implements GroupCalls {

    @Override
    public Set<Place> withOffsets() throws IOException {
        var all = new OffsetFetchRequestGroup().groupId(groupId).topics(null);
        var request = new OffsetFetchRequest().groups(List.of(all));
        var group = target.ask(target.coordinatorOf(groupId), request, OffsetFetchResponse::read)
                .groups()
                .getFirst();
        target.check("read its offsets", group.errorCode(), null);
        return group.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(each -> each.committedOffset() >= 0)
                        .map(each -> new Place(topic.topicId(), each.partitionIndex())))
                .collect(Collectors.toSet());
    }

    @Override
    public boolean commit(List<SavedOffset> offsets) throws IOException {
        var topic = new OffsetCommitRequestTopic()
                .topicId(offsets.getFirst().partition().topicId())
                .partitions(offsets.stream()
                        .map(offset -> new OffsetCommitRequestPartition()
                                .partitionIndex(offset.partition().partition())
                                .committedOffset(offset.nextOffset())
                                .committedMetadata(offset.metadata()))
                        .toList());
        var request = new OffsetCommitRequest().groupId(groupId).topics(List.of(topic));
        var answer = target.ask(target.coordinatorOf(groupId), request, OffsetCommitResponse::read);
        for (var each : answer.topics().getFirst().partitions()) {
            if (each.errorCode() == ErrorCode.UNKNOWN_MEMBER_ID.code()) {
                return false;
            }
            target.check("set its offsets", each.errorCode(), null);
        }
        return true;
    }
}
