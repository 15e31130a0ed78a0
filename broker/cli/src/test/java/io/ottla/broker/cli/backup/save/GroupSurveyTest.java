package io.ottla.broker.cli.backup.save;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.FindCoordinatorResponse;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import io.ottla.wire.message.OffsetFetchResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that an empty list of groups counts only from a broker that has loaded them. */
class GroupSurveyTest {
    private static final int BROKER = 1;

    /** A leader of the groups' topic that lists no group, and gives this error for each. */
    private static GroupSurvey surveyWith(ErrorCode error) {
        var topic = new MetadataResponseTopic()
                .name("__consumer_offsets")
                .partitions(List.of(new MetadataResponsePartition().leaderId(BROKER)));
        var group = new OffsetFetchResponse.OffsetFetchResponseGroup()
                .groupId("any")
                .errorCode(error.code());
        Map<ApiKey, ApiMessage> answers = Map.of(
                ApiKey.API_VERSIONS, new ApiVersionsResponse(),
                ApiKey.METADATA, new MetadataResponse().topics(List.of(topic)),
                ApiKey.LIST_GROUPS, new ListGroupsResponse(),
                ApiKey.FIND_COORDINATOR, new FindCoordinatorResponse().nodeId(BROKER),
                ApiKey.OFFSET_FETCH, new OffsetFetchResponse().groups(List.of(group)));
        return new GroupSurvey((brokerId, call) -> answers.get(call.api()), List.of(), Selection.ALL, List.of());
    }

    @Test
    void aLeaderWithoutItsLogIsAskedAgain() throws IOException {
        assertThat(surveyWith(ErrorCode.NONE).read()).isEmpty();
        assertThatThrownBy(surveyWith(ErrorCode.NOT_COORDINATOR)::read)
                .hasMessage("broker 1 has not loaded its groups");
    }
}
