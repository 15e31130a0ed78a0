package io.ottla.broker.coordinator.share.message;

import io.ottla.broker.coordinator.share.OwnField;
import io.ottla.broker.coordinator.share.StateCommand.Read;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.StateBatch;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ReadShareGroupStateRequest;
import io.ottla.wire.message.ReadShareGroupStateRequest.PartitionData;
import io.ottla.wire.message.ReadShareGroupStateRequest.ReadStateData;
import io.ottla.wire.message.ReadShareGroupStateResponse;
import io.ottla.wire.message.ReadShareGroupStateResponse.PartitionResult;
import io.ottla.wire.message.ReadShareGroupStateResponse.ReadStateResult;
import java.util.ArrayList;
import java.util.List;

/** ReadShareGroupState, version 0. */
public final class ReadApi
        implements StateApi<Read, ShareState, ReadShareGroupStateRequest, ReadShareGroupStateResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.READ_SHARE_GROUP_STATE;
    }

    @Override
    public ReadShareGroupStateRequest request(String groupId, List<Read> commands) {
        return new ReadShareGroupStateRequest()
                .groupId(groupId)
                .topics(ByTopic.of(
                        commands,
                        command -> command.key().topicId(),
                        ReadApi::data,
                        (id, partitions) -> new ReadStateData().topicId(id).partitions(partitions)));
    }

    private static PartitionData data(Read command) {
        return new PartitionData().partition(command.key().partition()).leaderEpoch(command.leaderEpoch());
    }

    @Override
    public List<Read> commands(ReadShareGroupStateRequest request) {
        List<Read> commands = new ArrayList<>();
        for (ReadStateData topic : request.topics()) {
            for (PartitionData partition : topic.partitions()) {
                var key = new SharePartitionKey(request.groupId(), topic.topicId(), partition.partition());
                commands.add(new Read(key, partition.leaderEpoch()));
            }
        }
        return commands;
    }

    @Override
    public ReadShareGroupStateResponse response(List<PartitionAnswer<ShareState>> answers) {
        return new ReadShareGroupStateResponse()
                .results(ByTopic.of(
                        answers,
                        PartitionAnswer::topicId,
                        ReadApi::result,
                        (id, partitions) -> new ReadStateResult().topicId(id).partitions(partitions)));
    }

    private static PartitionResult result(PartitionAnswer<ShareState> answered) {
        PartitionResult result = new PartitionResult()
                .partition(answered.partition())
                .errorCode(answered.answer().error().code())
                .errorMessage(answered.answer().message());
        ShareState value = answered.answer().value();
        return value == null
                ? result
                : result.stateEpoch(value.stateEpoch())
                        .startOffset(value.startOffset())
                        .unknownTaggedFields(OwnField.of(value.logEpoch()))
                        .stateBatches(value.batches().stream()
                                .map(batch -> new ReadShareGroupStateResponse.StateBatch()
                                        .firstOffset(batch.firstOffset())
                                        .lastOffset(batch.lastOffset())
                                        .deliveryState(batch.deliveryState())
                                        .deliveryCount(batch.deliveryCount()))
                                .toList());
    }

    @Override
    public List<PartitionAnswer<ShareState>> answers(WireReader response, int version) {
        List<PartitionAnswer<ShareState>> answers = new ArrayList<>();
        for (ReadStateResult topic :
                ReadShareGroupStateResponse.read(response, version).results()) {
            for (PartitionResult result : topic.partitions()) {
                answers.add(PartitionAnswer.of(
                        topic.topicId(), result.partition(), result.errorCode(), result.errorMessage(), value(result)));
            }
        }
        return answers;
    }

    private static ShareState value(PartitionResult result) {
        return new ShareState(
                result.stateEpoch(),
                result.startOffset(),
                result.stateBatches().stream()
                        .map(batch -> new StateBatch(
                                batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                        .toList(),
                OwnField.in(result.unknownTaggedFields()));
    }
}
