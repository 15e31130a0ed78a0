package io.ottla.broker.mirror.keep;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.CreateTopicsResponse.CreatableTopicResult;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import io.ottla.wire.message.IncrementalAlterConfigsResponse;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseBroker;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import io.ottla.wire.record.metadata.ConfigRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the requests of a round whose mirrors cannot be created or changed. */
class TopicCopiesTest {
    private int requests;

    @ParameterizedTest
    @ValueSource(ints = {5, 50})
    void aSilentControllerCostsARoundOneTimeout(int topics) throws IOException {
        Round round = addMissing(topics, (brokerId, call) -> {
            requests++;
            throw new IOException("no answer in time");
        });

        assertThat(requests).isEqualTo(1);
        assertThat(round.problems()).containsExactly("no answer in time");
        assertThat(round.unsettledTopics).hasSize(topics);
    }

    @Test
    void aRefusedTopicStopsNoOther() throws IOException {
        var refusal = new CreatableTopicResult().errorCode(ErrorCode.POLICY_VIOLATION.code());
        addMissing(5, (brokerId, call) -> {
            requests++;
            return new CreateTopicsResponse().topics(List.of(refusal));
        });

        // One request asks for the default number of replicas, and one tries the topic.
        assertThat(requests).isEqualTo(2 * 5);
    }

    @Test
    void aRefusedRetentionStopsNoOtherSetting() throws IOException {
        var settings = Map.of("retention.ms", "168", "max.message.bytes", "5000000", "delete.retention.ms", "10");

        assertThat(copyDespiteRefusalOf("retention.ms", settings))
                .containsExactlyInAnyOrder("max.message.bytes", "delete.retention.ms");
    }

    /** Without the refused setting, the controller would find its companion invalid, and with it the whole request. */
    @ParameterizedTest
    @CsvSource({
        "min.compaction.lag.ms, max.compaction.lag.ms, 10",
        "ottla.delivery.delay.ms, message.timestamp.type, CreateTime"
    })
    void aRefusedSettingHoldsBackItsCompanion(String refused, String companion, String value) throws IOException {
        var settings = Map.of(refused, "0", companion, value, "max.message.bytes", "5000000");

        assertThat(copyDespiteRefusalOf(refused, settings)).containsExactly("max.message.bytes");
    }

    /** Returns the keys of the requests that lack the refused key. */
    private static List<String> copyDespiteRefusalOf(String refused, Map<String, String> settings) throws IOException {
        List<String> made = new ArrayList<>();
        Round round = addMissing(0, (brokerId, call) -> {
            var wanted =
                    ((IncrementalAlterConfigsRequest) call.newest()).resources().getFirst();
            var keys = wanted.configs().stream().map(edit -> edit.name()).toList();
            boolean isRefused = keys.contains(refused);
            made.addAll(isRefused ? List.of() : keys);
            var result = new IncrementalAlterConfigsResponse.AlterConfigsResourceResponse()
                    .errorCode((isRefused ? ErrorCode.POLICY_VIOLATION : ErrorCode.NONE).code());
            return new IncrementalAlterConfigsResponse().responses(List.of(result));
        });
        new TopicCopies(round, new SplittableRandom(1), 0).copy("t0", Configs.setting(settings));
        return made;
    }

    private static Round addMissing(int count, BrokerCalls own) throws IOException {
        List<String> names = IntStream.range(0, count).mapToObj(i -> "t" + i).toList();
        var partition = new MetadataResponsePartition().replicaNodes(List.of(1));
        var topics = names.stream()
                .map(name -> new MetadataResponseTopic().name(name).partitions(List.of(partition)));
        var metadata = new MetadataResponse()
                .clusterId("there")
                .brokers(List.of(new MetadataResponseBroker().nodeId(1)))
                .topics(topics.toList());
        var settings = names.stream()
                .map(name -> new DescribeConfigsResult()
                        .resourceType(ConfigResource.Type.TOPIC.id())
                        .resourceName(name))
                .toList();
        BrokerCalls source = (brokerId, call) -> new DescribeConfigsResponse().results(settings);
        ImageBuilder images = new ImageBuilder(ClusterImage.empty("here"));
        images.apply(new ConfigRecord()
                .resourceType(ConfigResource.Type.BROKER.id())
                .resourceName("")
                .name(MirrorChoice.key("old", MirrorChoice.TOPICS))
                .value(".*"));
        var view = ClusterView.empty(
                1, new Uuid(1, 1), BrokerConfigs.of(Map.of()), ProducerSettings.DEFAULTS, images.image());
        Round round = new Round("old", view, own, source, metadata);
        new TopicCopies(round, new SplittableRandom(1), 0).addMissing();
        return round;
    }
}
