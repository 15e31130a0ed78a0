package io.ottla.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.record.MetadataBatches;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RestoreTopicTest {

    private static final Uuid ID = new Uuid(7, 7);

    private final DecidingCluster cluster = DecidingCluster.latest().withBrokers(1, 2, 3);

    private static RestoreTopic restore(String name, Uuid id, int leaderEpoch, long nextProducerId) {
        var topic = new CreateTopics.NewTopic(name, 2, (short) 3, List.of(), Map.of());
        return new RestoreTopic(topic, new RestoreTopic.Origin(id, leaderEpoch, nextProducerId), false);
    }

    @Test
    void aTopicBeginsWithItsIdAndEpoch() {
        cluster.accept(restore("t", ID, 1_000_005, 0));

        assertThat(cluster.image().topics().topic(ID).partitions().values())
                .extracting(PartitionRegistration::leaderEpoch)
                .containsExactly(1_000_005, 1_000_005);
    }

    @Test
    void producerIdsOnlyRise() {
        cluster.accept(restore("t", ID, 1, 5_000));
        cluster.accept(restore("u", new Uuid(8, 8), 1, 4_000));

        assertThat(cluster.image().nextProducerId()).isEqualTo(5_000);
    }

    @Test
    void neitherANameNorAnIdIsUsedTwice() {
        cluster.accept(restore("t", ID, 1, 0));

        assertThat(cluster.accept(restore("t", new Uuid(8, 8), 1, 9_000)))
                .singleElement()
                .isInstanceOf(CreateTopics.Failed.class);
        assertThat(cluster.lastRecords()).isEmpty();
        assertThat(cluster.refuse(restore("u", ID, 1, 0)).code()).isEqualTo(ErrorCode.TOPIC_ALREADY_EXISTS);
    }

    @Test
    void numbersThatWouldHarmTheClusterAreRefused() {
        assertThat(List.of(
                        restore("t", Uuid.METADATA_TOPIC, 1, 0),
                        restore("t", ID, -1, 0),
                        restore("t", ID, Integer.MAX_VALUE, 0),
                        restore("t", ID, 1, Long.MAX_VALUE)))
                .extracting(command -> cluster.refuse(command).code())
                .containsOnly(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void aStoppingBrokerMakesARestoreWait() {
        cluster.withTopic("led", List.of(List.of(3, 1)));
        cluster.accept(cluster.heartbeat(3, false, true));

        assertThat(cluster.refusalCode(restore("t", ID, 1, 0)).isRetriable()).isTrue();
    }

    @Test
    void onlyASmallerClusterRefusesTheReplicationFactor() {
        List.of(1, 2, 3).forEach(id -> cluster.accept(cluster.heartbeat(id, true, false)));

        assertThat(cluster.refusalCode(restore("t", ID, 1, 0)).isRetriable()).isTrue();
        var failed = (CreateTopics.Failed) DecidingCluster.latest()
                .withBrokers(1, 2)
                .accept(restore("t", ID, 1, 0))
                .getFirst();
        assertThat(failed.error().code()).isEqualTo(ErrorCode.INVALID_REPLICATION_FACTOR);
    }

    @Test
    @Tag("full")
    void theLargestTopicIsCreatedAndPromoted() {
        var source = new TopicMirror.Source(TopicMirror.BACKUP, 1_000_000, 5, ID, "former");
        var keys = Map.of("ottla.mirror.source", source.text(), "ottla.mirror.state", "promoting");
        var topic = new CreateTopics.NewTopic("t", RestoreTopic.PARTITIONS_MAX, (short) 3, List.of(), keys);
        var origin = new RestoreTopic.Origin(ID, source.firstEpoch(), TopicMirror.PRODUCER_ID_MIN);

        cluster.accept(new RestoreTopic(topic, origin, false));
        Map<String, IncrementalAlterConfigs.Change> promotion =
                Map.of("ottla.mirror.state", new IncrementalAlterConfigs.Set("promoted"));
        cluster.accept(new IncrementalAlterConfigs(Map.of(ConfigResource.topic("t"), promotion), false));

        assertThat(cluster.partition("t", topic.partitions() - 1).leaderEpoch()).isEqualTo(source.promotedEpoch());
        assertThat(MetadataBatches.atomic(cluster.lastRecords(), 0).remaining())
                .isLessThan(MetadataBatches.BATCH_BYTES_MAX);
    }
}
