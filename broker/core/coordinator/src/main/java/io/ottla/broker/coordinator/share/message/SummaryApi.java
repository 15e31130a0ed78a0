package io.ottla.broker.coordinator.share.message;

import io.ottla.broker.coordinator.share.StateCommand.Summarize;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ReadShareGroupStateSummaryRequest;
import io.ottla.wire.message.ReadShareGroupStateSummaryRequest.PartitionData;
import io.ottla.wire.message.ReadShareGroupStateSummaryRequest.ReadStateSummaryData;
import io.ottla.wire.message.ReadShareGroupStateSummaryResponse;
import io.ottla.wire.message.ReadShareGroupStateSummaryResponse.PartitionResult;
import io.ottla.wire.message.ReadShareGroupStateSummaryResponse.ReadStateSummaryResult;
import java.util.ArrayList;
import java.util.List;

/** ReadShareGroupStateSummary, versions 0 and 1. Version 0 lacks the count of completed records. */
public final class SummaryApi
        implements StateApi<
                Summarize, StateSummary, ReadShareGroupStateSummaryRequest, ReadShareGroupStateSummaryResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.READ_SHARE_GROUP_STATE_SUMMARY;
    }

    @Override
    public ReadShareGroupStateSummaryRequest request(String groupId, List<Summarize> commands) {
        return new ReadShareGroupStateSummaryRequest()
                .groupId(groupId)
                .topics(ByTopic.of(
                        commands,
                        command -> command.key().topicId(),
                        SummaryApi::data,
                        (id, partitions) ->
                                new ReadStateSummaryData().topicId(id).partitions(partitions)));
    }

    private static PartitionData data(Summarize command) {
        return new PartitionData().partition(command.key().partition());
    }

    @Override
    public List<Summarize> commands(ReadShareGroupStateSummaryRequest request) {
        List<Summarize> commands = new ArrayList<>();
        for (ReadStateSummaryData topic : request.topics()) {
            for (PartitionData partition : topic.partitions()) {
                var key = new SharePartitionKey(request.groupId(), topic.topicId(), partition.partition());
                commands.add(new Summarize(key));
            }
        }
        return commands;
    }

    @Override
    public ReadShareGroupStateSummaryResponse response(List<PartitionAnswer<StateSummary>> answers) {
        return new ReadShareGroupStateSummaryResponse()
                .results(ByTopic.of(
                        answers,
                        PartitionAnswer::topicId,
                        SummaryApi::result,
                        (id, partitions) ->
                                new ReadStateSummaryResult().topicId(id).partitions(partitions)));
    }

    private static PartitionResult result(PartitionAnswer<StateSummary> answered) {
        PartitionResult result = new PartitionResult()
                .partition(answered.partition())
                .errorCode(answered.answer().error().code())
                .errorMessage(answered.answer().message());
        StateSummary value = answered.answer().value();
        return value == null
                ? result
                : result.stateEpoch(value.stateEpoch())
                        .leaderEpoch(value.leaderEpoch())
                        .startOffset(value.startOffset())
                        .deliveryCompleteCount(value.deliveryCompleteCount());
    }

    @Override
    public List<PartitionAnswer<StateSummary>> answers(WireReader response, int version) {
        List<PartitionAnswer<StateSummary>> answers = new ArrayList<>();
        for (ReadStateSummaryResult topic :
                ReadShareGroupStateSummaryResponse.read(response, version).results()) {
            for (PartitionResult result : topic.partitions()) {
                answers.add(PartitionAnswer.of(
                        topic.topicId(), result.partition(), result.errorCode(), result.errorMessage(), value(result)));
            }
        }
        return answers;
    }

    private static StateSummary value(PartitionResult result) {
        return new StateSummary(
                result.stateEpoch(), result.leaderEpoch(), result.startOffset(), result.deliveryCompleteCount());
    }
}
