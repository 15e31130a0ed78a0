package io.ottla.broker.coordinator.share.message;

import io.ottla.broker.coordinator.share.StateCommand.Delete;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.DeleteShareGroupStateRequest;
import io.ottla.wire.message.DeleteShareGroupStateRequest.DeleteStateData;
import io.ottla.wire.message.DeleteShareGroupStateRequest.PartitionData;
import io.ottla.wire.message.DeleteShareGroupStateResponse;
import io.ottla.wire.message.DeleteShareGroupStateResponse.DeleteStateResult;
import io.ottla.wire.message.DeleteShareGroupStateResponse.PartitionResult;
import java.util.ArrayList;
import java.util.List;

/** DeleteShareGroupState, version 0. */
public final class DeleteApi
        implements StateApi<Delete, Void, DeleteShareGroupStateRequest, DeleteShareGroupStateResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.DELETE_SHARE_GROUP_STATE;
    }

    @Override
    public DeleteShareGroupStateRequest request(String groupId, List<Delete> commands) {
        return new DeleteShareGroupStateRequest()
                .groupId(groupId)
                .topics(ByTopic.of(
                        commands,
                        command -> command.key().topicId(),
                        DeleteApi::data,
                        (id, partitions) -> new DeleteStateData().topicId(id).partitions(partitions)));
    }

    private static PartitionData data(Delete command) {
        return new PartitionData().partition(command.key().partition());
    }

    @Override
    public List<Delete> commands(DeleteShareGroupStateRequest request) {
        List<Delete> commands = new ArrayList<>();
        for (DeleteStateData topic : request.topics()) {
            for (PartitionData partition : topic.partitions()) {
                var key = new SharePartitionKey(request.groupId(), topic.topicId(), partition.partition());
                commands.add(new Delete(key));
            }
        }
        return commands;
    }

    @Override
    public DeleteShareGroupStateResponse response(List<PartitionAnswer<Void>> answers) {
        return new DeleteShareGroupStateResponse()
                .results(ByTopic.of(
                        answers,
                        PartitionAnswer::topicId,
                        DeleteApi::result,
                        (id, partitions) -> new DeleteStateResult().topicId(id).partitions(partitions)));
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
        for (DeleteStateResult topic :
                DeleteShareGroupStateResponse.read(response, version).results()) {
            for (PartitionResult result : topic.partitions()) {
                answers.add(PartitionAnswer.of(
                        topic.topicId(), result.partition(), result.errorCode(), result.errorMessage(), null));
            }
        }
        return answers;
    }
}
