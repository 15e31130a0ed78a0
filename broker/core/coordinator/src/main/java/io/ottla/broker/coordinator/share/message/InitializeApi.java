package io.ottla.broker.coordinator.share.message;

import io.ottla.broker.coordinator.share.StateCommand.Initialize;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.InitializeShareGroupStateRequest;
import io.ottla.wire.message.InitializeShareGroupStateRequest.InitializeStateData;
import io.ottla.wire.message.InitializeShareGroupStateRequest.PartitionData;
import io.ottla.wire.message.InitializeShareGroupStateResponse;
import io.ottla.wire.message.InitializeShareGroupStateResponse.InitializeStateResult;
import io.ottla.wire.message.InitializeShareGroupStateResponse.PartitionResult;
import java.util.ArrayList;
import java.util.List;

/** InitializeShareGroupState, version 0. */
public final class InitializeApi
        implements StateApi<Initialize, Void, InitializeShareGroupStateRequest, InitializeShareGroupStateResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.INITIALIZE_SHARE_GROUP_STATE;
    }

    @Override
    public InitializeShareGroupStateRequest request(String groupId, List<Initialize> commands) {
        return new InitializeShareGroupStateRequest()
                .groupId(groupId)
                .topics(ByTopic.of(
                        commands,
                        command -> command.key().topicId(),
                        InitializeApi::data,
                        (id, partitions) ->
                                new InitializeStateData().topicId(id).partitions(partitions)));
    }

    private static PartitionData data(Initialize command) {
        return new PartitionData()
                .partition(command.key().partition())
                .stateEpoch(command.stateEpoch())
                .startOffset(command.startOffset());
    }

    @Override
    public List<Initialize> commands(InitializeShareGroupStateRequest request) {
        List<Initialize> commands = new ArrayList<>();
        for (InitializeStateData topic : request.topics()) {
            for (PartitionData partition : topic.partitions()) {
                var key = new SharePartitionKey(request.groupId(), topic.topicId(), partition.partition());
                commands.add(new Initialize(key, partition.stateEpoch(), partition.startOffset()));
            }
        }
        return commands;
    }

    @Override
    public InitializeShareGroupStateResponse response(List<PartitionAnswer<Void>> answers) {
        return new InitializeShareGroupStateResponse()
                .results(ByTopic.of(
                        answers,
                        PartitionAnswer::topicId,
                        InitializeApi::result,
                        (id, partitions) ->
                                new InitializeStateResult().topicId(id).partitions(partitions)));
    }

    private static PartitionResult result(PartitionAnswer<Void> answered) {
        return new PartitionResult()
                .partition(answered.partition())
                .errorCode(answered.answer().error().code())
                .errorMessage(answered.answer().message());
    }

    @Override
    public List<PartitionAnswer<Void>> answers(WireReader response, int version) {
        List<PartitionAnswer<Void>> answers = new ArrayList<>();
        for (InitializeStateResult topic :
                InitializeShareGroupStateResponse.read(response, version).results()) {
            for (PartitionResult result : topic.partitions()) {
                answers.add(PartitionAnswer.of(
                        topic.topicId(), result.partition(), result.errorCode(), result.errorMessage(), null));
            }
        }
        return answers;
    }
}
