package io.ottla.broker.data.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests when a restarted broker leads replicated partitions again. It must first have read its new registration from
 * the metadata log.
 */
class ClusterViewsTest {
    private static final int BROKER = 1;
    private static final Uuid THIS_START = new Uuid(1, 2);
    private static final Uuid TOPIC = new Uuid(7, 7);

    /**
     * The broker registers while it reads the metadata log. If the reading takes long, the first image already has the
     * new registration.
     */
    @Test
    void aBrokerLeadsIfTheFirstImageHasItsNewRegistration() {
        assertThat(leadsAfter(THIS_START)).isTrue();
    }

    /** While a restarted broker reads the metadata log, the images have its registrations of earlier starts. */
    @Test
    void registrationsOfEarlierStartsDoNotCount() {
        assertThat(leadsAfter(new Uuid(1, 0))).isFalse();
        assertThat(leadsAfter(new Uuid(1, 0), new Uuid(1, 1))).isFalse();
        assertThat(leadsAfter(new Uuid(1, 0), new Uuid(1, 1), THIS_START)).isTrue();
    }

    /** Publishes an image after each of these registrations, and tells if the broker then leads its partition. */
    private static boolean leadsAfter(Uuid... incarnations) {
        ClusterView empty = ClusterView.empty(
                BROKER,
                THIS_START,
                BrokerConfigs.of(Map.of()),
                ProducerSettings.DEFAULTS,
                ClusterImage.empty("cluster"));
        ClusterViews views = new ClusterViews(empty, failure -> {}, (topicId, partition) -> {}, name -> {});
        ImageBuilder builder = new ImageBuilder(empty.image());
        builder.apply(new TopicRecord().name("replicated").topicId(TOPIC));
        builder.apply(new PartitionRecord()
                .topicId(TOPIC)
                .partitionId(0)
                .replicas(List.of(BROKER, 2))
                .isr(List.of(BROKER))
                .leader(BROKER));
        long epoch = 0;
        for (Uuid incarnation : incarnations) {
            builder.apply(new RegisterBrokerRecord()
                    .brokerId(BROKER)
                    .brokerEpoch(epoch++)
                    .incarnationId(incarnation));
            ClusterImage image = builder.image();
            views.publish(views.current().follow(image, ImageDelta.ofAll(image)));
        }
        return views.leadershipOf(views.current().image().topics().partition(TOPIC, 0))
                .leads();
    }
}
