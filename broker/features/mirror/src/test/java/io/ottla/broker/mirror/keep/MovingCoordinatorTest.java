package io.ottla.broker.mirror.keep;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.ListGroupsResponse;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import io.ottla.wire.message.OffsetFetchResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group that moves from broker 2 to broker 1, between their lists, is not taken for absent. */
@Guarantee("same-settings")
class MovingCoordinatorTest {

    private int coordinator = 2;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRoundHasTheGroupOrIsInDoubt(boolean isTopicHidden) {
        BrokerCalls source = (brokerId, call) -> {
            if (call.api() == ApiKey.LIST_GROUPS) {
                return listOf(brokerId);
            }
            if (call.api() == ApiKey.API_VERSIONS) {
                return new ApiVersionsResponse();
            }
            return call.api() == ApiKey.METADATA ? metadata(isTopicHidden) : new OffsetFetchResponse();
        };
        var view = ClusterView.empty(
                1, new Uuid(1, 1), BrokerConfigs.of(Map.of()), ProducerSettings.DEFAULTS, ClusterImage.empty("here"));
        Round round = new Round("old", view, source, source, metadata(isTopicHidden));

        SourceGroups groups = SourceGroups.read(round, true, Set.of());

        if (isTopicHidden) {
            assertThat(groups.all()).extracting(SourceGroups.Group::id).containsExactly("billing");
        } else {
            assertThat(round.findings.toStock(List.of())).isEmpty();
        }
    }

    private ListGroupsResponse listOf(int brokerId) {
        boolean hasGroup = brokerId == 1 && coordinator == 1;
        coordinator = 1;
        return new ListGroupsResponse()
                .groups(hasGroup ? List.of(new ListGroupsResponse.ListedGroup().groupId("billing")) : List.of());
    }

    private MetadataResponse metadata(boolean isTopicHidden) {
        var topic = new MetadataResponseTopic()
                .name("__consumer_offsets")
                .partitions(List.of(new MetadataResponsePartition().leaderId(coordinator)));
        var brokers = Stream.of(1, 2).map(id -> new MetadataResponse.MetadataResponseBroker().nodeId(id));
        return new MetadataResponse().brokers(brokers.toList()).topics(isTopicHidden ? List.of() : List.of(topic));
    }
}
