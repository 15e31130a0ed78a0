package io.ottla.broker.cli.restore;

import io.ottla.storage.remote.SavedOffset;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.ottla.wire.message.AlterShareGroupOffsetsResponse;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads and sets the start offsets of a share group. */
record ShareGroupCalls(Target target, String groupId) implements GroupCalls {

    @Override
    public Set<Place> withOffsets() throws IOException {
        var all = new DescribeShareGroupOffsetsRequestGroup().groupId(groupId).topics(null);
        var request = new DescribeShareGroupOffsetsRequest().groups(List.of(all));
        var group = target.ask(target.coordinatorOf(groupId), request, DescribeShareGroupOffsetsResponse::read)
                .groups()
                .getFirst();
        target.check("read its offsets", group.errorCode(), group.errorMessage());
        Set<Place> places = new HashSet<>();
        for (var topic : group.topics()) {
            for (var each : topic.partitions()) {
                target.check("read its offsets", each.errorCode(), each.errorMessage());
                if (each.startOffset() >= 0) {
                    places.add(new Place(topic.topicId(), each.partitionIndex()));
                }
            }
        }
        return places;
    }

    @Override
    public boolean commit(List<SavedOffset> offsets) throws IOException {
        var topic = new AlterShareGroupOffsetsRequestTopic()
                .topicName(offsets.getFirst().partition().topic())
                .partitions(offsets.stream()
                        .map(offset -> new AlterShareGroupOffsetsRequestPartition()
                                .partitionIndex(offset.partition().partition())
                                .startOffset(offset.nextOffset()))
                        .toList());
        var request = new AlterShareGroupOffsetsRequest().groupId(groupId).topics(List.of(topic));
        var answer = target.ask(target.coordinatorOf(groupId), request, AlterShareGroupOffsetsResponse::read);
        if (answer.errorCode() == ErrorCode.NON_EMPTY_GROUP.code()) {
            return false;
        }
        target.check("set its offsets", answer.errorCode(), answer.errorMessage());
        for (var each : answer.responses().getFirst().partitions()) {
            target.check("set its offsets", each.errorCode(), each.errorMessage());
        }
        return true;
    }
}
