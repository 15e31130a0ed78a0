package io.ottla.broker.status.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.GroupOffsets;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.status.Gap;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.ottla.wire.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A broker's own survey knows all topics, but the other brokers check its rights. */
class LagSurveyTest {
    private static final Uuid TOPIC_ID = new Uuid(1, 2);

    @Test
    void aLeaderThatRefusesATopicLeavesAGap() throws IOException {
        var topic = new MetadataResponseTopic()
                .name("orders")
                .topicId(TOPIC_ID)
                .partitions(List.of(new MetadataResponsePartition().leaderId(2)));
        var offset = new GroupOffsets.Offset(new TopicPartition("orders", 0), TOPIC_ID, 5, "");
        var row = new GroupOffsets.Row(offset, Reply.of(null, ErrorCode.NONE.code(), null), -1, List.of());
        var commits = new Commits(new Groups.Listed("billing", "consumer", "Empty"), List.of(row), Optional.empty());
        var refusal = new ListOffsetsTopicResponse()
                .name("orders")
                .partitions(List.of(
                        new ListOffsetsPartitionResponse().errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())));
        List<Gap> gaps = new ArrayList<>();

        new LagSurvey(List.of(commits), new MetadataResponse().topics(List.of(topic)), 0, gaps::add)
                .at(2, (_, _) -> new ListOffsetsResponse().topics(List.of(refusal)));

        assertThat(gaps).extracting(Gap::part).containsExactly(Gap.Part.TOPICS);
    }
}
