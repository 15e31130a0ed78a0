package io.ottla.broker.coordinator.share.message;

import io.ottla.broker.coordinator.share.OwnField;
import io.ottla.broker.coordinator.share.StateCommand.Write;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateBatch;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.WriteShareGroupStateRequest;
import io.ottla.wire.message.WriteShareGroupStateRequest.PartitionData;
import io.ottla.wire.message.WriteShareGroupStateRequest.WriteStateData;
import io.ottla.wire.message.WriteShareGroupStateResponse;
import io.ottla.wire.message.WriteShareGroupStateResponse.PartitionResult;
import io.ottla.wire.message.WriteShareGroupStateResponse.WriteStateResult;
import java.util.ArrayList;
import java.util.List;

/** WriteShareGroupState, versions 0 and 1. Version 0 lacks the count of completed records. */
public final class WriteApi
        implements StateApi<Write, Void, WriteShareGroupStateRequest, WriteShareGroupStateResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.WRITE_SHARE_GROUP_STATE;
    }

    @Override
    public WriteShareGroupStateRequest request(String groupId, List<Write> commands) {
        return new WriteShareGroupStateRequest()
                .groupId(groupId)
                .topics(ByTopic.of(
                        commands,
                        command -> command.key().topicId(),
                        WriteApi::data,
                        (id, partitions) -> new WriteStateData().topicId(id).partitions(partitions)));
    }

    private static PartitionData data(Write command) {
        StateWrite change = command.change();
        return new PartitionData()
                .partition(command.key().partition())
                .stateEpoch(change.stateEpoch())
                .leaderEpoch(change.leaderEpoch())
                .unknownTaggedFields(OwnField.of(codeOf(change.kind())))
                .startOffset(change.startOffset())
                .deliveryCompleteCount(change.deliveryCompleteCount())
                .stateBatches(change.batches().stream()
                        .map(batch -> new WriteShareGroupStateRequest.StateBatch()
                                .firstOffset(batch.firstOffset())
                                .lastOffset(batch.lastOffset())
                                .deliveryState(batch.deliveryState())
                                .deliveryCount(batch.deliveryCount()))
                        .toList());
    }

    @Override
    public List<Write> commands(WriteShareGroupStateRequest request) {
        List<Write> commands = new ArrayList<>();
        for (WriteStateData topic : request.topics()) {
            for (PartitionData partition : topic.partitions()) {
                var key = new SharePartitionKey(request.groupId(), topic.topicId(), partition.partition());
                commands.add(new Write(key, change(partition)));
            }
        }
        return commands;
    }

    private static StateWrite change(PartitionData partition) {
        return new StateWrite(
                partition.stateEpoch(),
                partition.leaderEpoch(),
                partition.startOffset(),
                partition.deliveryCompleteCount(),
                partition.stateBatches().stream()
                        .map(batch -> new StateBatch(
                                batch.firstOffset(), batch.lastOffset(), batch.deliveryState(), batch.deliveryCount()))
                        .toList(),
                kindOf(OwnField.in(partition.unknownTaggedFields())));
    }

    private static int codeOf(StateWrite.Kind kind) {
        return switch (kind) {
            case PLAIN -> ShareStates.UNKNOWN;
            case IN_EPOCH -> 0;
            case REPLACEMENT -> 1;
        };
    }

    private static StateWrite.Kind kindOf(int code) {
        for (StateWrite.Kind kind : StateWrite.Kind.values()) {
            if (codeOf(kind) == code) {
                return kind;
            }
        }
        return StateWrite.Kind.PLAIN;
    }

    @Override
    public WriteShareGroupStateResponse response(List<PartitionAnswer<Void>> answers) {
        return new WriteShareGroupStateResponse()
                .results(ByTopic.of(
                        answers,
                        PartitionAnswer::topicId,
                        WriteApi::result,
                        (id, partitions) -> new WriteStateResult().topicId(id).partitions(partitions)));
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
        for (WriteStateResult topic :
                WriteShareGroupStateResponse.read(response, version).results()) {
            for (PartitionResult result : topic.partitions()) {
                answers.add(PartitionAnswer.of(
                        topic.topicId(), result.partition(), result.errorCode(), result.errorMessage(), null));
            }
        }
        return answers;
    }
}
