package io.ottla.compat.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.streams.RawStreamsGroup;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code kafka-streams-groups} shows streams groups, and resets and deletes those without members. */
class StreamsGroupCommandTest extends ToolTest {
    private static final String TOOL = "org.apache.kafka.tools.streams.StreamsGroupCommand";

    private final String id = uniqueTopic("streams-tool");

    @Test
    void aGroupIsListedAndDescribed() throws IOException {
        try (RawStreamsGroup group = new RawStreamsGroup(target, id)) {
            group.found("thread");

            assertThat(succeed(TOOL, "--list", "--state", "Stable").text()).containsPattern(id + " +Stable");
            assertThat(succeed(TOOL, "--describe", "--group", id, "--members").text())
                    .contains("process-thread", "ACTIVE: 0:[0,1]");
            group.send(group.heartbeat("thread", -1));
        }
    }

    @Tag("long")
    @Test
    void anEmptyGroupIsResetAndDeletedWithItsInternalTopics() throws IOException {
        try (RawStreamsGroup group = new RawStreamsGroup(target, id);
                Admin admin = Clients.admin(target)) {
            group.found("thread");
            group.send(group.heartbeat("thread", -1));
            TopicPartition kept = new TopicPartition(group.input(), 1);
            OffsetAndMetadata five = new OffsetAndMetadata(5);
            Clients.get(admin.alterStreamsGroupOffsets(
                            id, Map.of(new TopicPartition(group.input(), 0), five, kept, five))
                    .all());

            succeed(
                    TOOL,
                    "--reset-offsets",
                    "--group",
                    id,
                    "--input-topic",
                    group.input(),
                    "--to-earliest",
                    "--execute");
            succeed(TOOL, "--delete-offsets", "--group", id, "--input-topic", group.input() + ":0");
            assertThat(Clients.get(admin.listConsumerGroupOffsets(id).partitionsToOffsetAndMetadata()))
                    .isEqualTo(Map.of(kept, new OffsetAndMetadata(0)));

            succeed(TOOL, "--delete", "--group", id, "--delete-all-internal-topics");
            assertThat(Clients.get(admin.listGroups().all()))
                    .extracting(GroupListing::groupId)
                    .doesNotContain(id);
            Await.until(
                    Duration.ofMinutes(1),
                    () -> "the changelog to be deleted",
                    () -> !Clients.get(admin.listTopics().names()).contains(group.changelog()));
        }
    }
}
