package io.ottla.broker.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.BrokerRegistrationChangeRecord;
import io.ottla.wire.record.metadata.ConfigRecord;
import io.ottla.wire.record.metadata.FeatureLevelRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import io.ottla.wire.record.metadata.UnregisterBrokerRecord;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the lines that the active controller logs when brokers leave and return. */
class ClusterEventsTest {
    private static final Uuid ORDERS = new Uuid(3, 3);
    private static final byte FENCE = 1;
    private static final byte UNFENCE = -1;
    private static final byte SHUTDOWN = 1;

    private final ImageBuilder images = new ImageBuilder(ClusterImage.empty("cluster"));
    private boolean isActive = true;
    private final ClusterEvents events = new ClusterEvents(() -> isActive);
    private ClusterImage last = ClusterImage.empty("cluster");

    @BeforeEach
    void startBrokers() {
        register(1, 10);
        register(2, 11);
        change(1, 10, UNFENCE, (byte) 0);
        change(2, 11, UNFENCE, (byte) 0);
        images.apply(new TopicRecord().name("orders").topicId(ORDERS));
        images.apply(new PartitionRecord()
                .topicId(ORDERS)
                .partitionId(0)
                .replicas(List.of(2, 1))
                .isr(List.of(2))
                .leader(2));
        assertThat(news()).isEmpty();
    }

    private void register(int broker, long epoch) {
        images.apply(new RegisterBrokerRecord()
                .brokerId(broker)
                .brokerEpoch(epoch)
                .incarnationId(new Uuid(1, epoch))
                .fenced(true));
    }

    private void change(int broker, long epoch, byte fenced, byte shutdown) {
        images.apply(new BrokerRegistrationChangeRecord()
                .brokerId(broker)
                .brokerEpoch(epoch)
                .fenced(fenced)
                .inControlledShutdown(shutdown));
    }

    private List<String> news() {
        ClusterImage now = images.image();
        List<String> news = events.events(last, now, images.takeDelta(last)).stream()
                .map(event -> event.level() + " " + event.text())
                .toList();
        last = now;
        return news;
    }

    private void loseLeader() {
        change(2, 11, FENCE, (byte) 0);
        endLeadership();
    }

    private void endLeadership() {
        images.apply(new PartitionChangeRecord().topicId(ORDERS).partitionId(0).leader(-1));
    }

    @Test
    void aDeadLetterTopicIsReportedWhileTheLevelIsTooLow() {
        ConfigRecord setting = new ConfigRecord()
                .resourceType(ConfigResource.Type.GROUP.id())
                .resourceName("workers")
                .name("errors.deadletterqueue.topic.name");
        images.apply(new FeatureLevelRecord().name("share.version").featureLevel((short) 1));
        images.apply(setting.value("dlq.jobs"));
        assertThat(news()).singleElement().asString().contains("WARN Group \"workers\"", "share.version=2");

        images.apply(new FeatureLevelRecord().name("share.version").featureLevel((short) 2));
        images.apply(setting.value("dlq.other"));
        assertThat(news()).isEmpty();
    }

    @Test
    void aFeatureThatIsTurnedOffForOlderBrokersIsNamed() {
        images.apply(new FeatureLevelRecord().name("share.version").featureLevel((short) 2));
        assertThat(news()).isEmpty();

        images.apply(new FeatureLevelRecord().name("share.version").featureLevel((short) 0));

        assertThat(news())
                .containsExactly(
                        "WARN Turned off share.version, which the brokers [1, 2] lack. Upgrade them, and then run:"
                                + " kafka-features upgrade --feature share.version=2");
    }

    @Test
    void aLostBrokerAndThePartitionsWithoutALeaderAreReported() {
        loseLeader();

        assertThat(news())
                .containsExactly(
                        "WARN Broker 2 is away. Replicas on it: 1. Start it again, or look at its network",
                        "WARN Partitions that can be neither read nor written: 1, such as orders-0. The brokers [2]"
                                + " had all committed records. Start all brokers of these partitions, also those with"
                                + " empty disks. If they run, look at their log directories");
    }

    @Test
    void anUnregisteredBrokerIsNotSaidToHaveTheRecords() {
        images.apply(new UnregisterBrokerRecord().brokerId(2).brokerEpoch(11));
        endLeadership();

        assertThat(news()).singleElement().asString().contains("No replica is known to be complete");
    }

    @Test
    void aReturningBrokerIsReportedOnce() {
        change(1, 10, FENCE, (byte) 0);
        assertThat(news()).singleElement().asString().contains("Broker 1 is away. Replicas on it: 1");

        register(1, 20);
        assertThat(news()).isEmpty();
        change(1, 20, UNFENCE, (byte) 0);
        assertThat(news()).containsExactly("INFO Broker 1 is back");
        register(1, 30);
        change(1, 30, UNFENCE, (byte) 0);
        assertThat(news()).isEmpty();
    }

    @Test
    void aCleanStopIsNoWarning() {
        change(1, 10, (byte) 0, SHUTDOWN);
        assertThat(news()).isEmpty();
        change(1, 10, FENCE, (byte) 0);
        assertThat(news()).containsExactly("INFO Broker 1 has stopped. Replicas on it: 1");
    }

    /** A broker without leaderships is fenced as soon as it wants to stop. */
    @Test
    void aCleanStopWithoutLeadershipsIsNoWarning() {
        change(1, 10, FENCE, SHUTDOWN);
        assertThat(news()).containsExactly("INFO Broker 1 has stopped. Replicas on it: 1");
    }

    @Test
    void theStopOfTheOnlyBrokerIsNoWarning() {
        images.apply(new UnregisterBrokerRecord().brokerId(1).brokerEpoch(10));
        change(2, 11, (byte) 0, SHUTDOWN);
        endLeadership();
        assertThat(news()).isEmpty();

        change(2, 11, FENCE, (byte) 0);
        assertThat(news()).containsExactly("INFO Broker 2 has stopped. Replicas on it: 1");
    }

    @Test
    void theStopOfAllBrokersIsNoWarning() {
        change(1, 10, (byte) 0, SHUTDOWN);
        change(2, 11, (byte) 0, SHUTDOWN);
        endLeadership();

        assertThat(news()).isEmpty();
    }

    @Test
    void aStopThatLeavesOtherBrokersWithoutAPartitionIsReported() {
        change(2, 11, (byte) 0, SHUTDOWN);
        endLeadership();

        assertThat(news()).singleElement().asString().startsWith("WARN Partitions that can be neither");
    }

    /** This happens when a data folder fails. */
    @Test
    void aPartitionThatTheOnlyBrokerLosesWhileItRunsIsReported() {
        images.apply(new UnregisterBrokerRecord().brokerId(1).brokerEpoch(10));
        endLeadership();

        assertThat(news())
                .singleElement()
                .asString()
                .startsWith("WARN Partitions")
                .endsWith("look at their log directories");
    }

    @Test
    void anUncleanElectionIsReported() {
        electUncleanly(0, 1);

        assertThat(news())
                .containsExactly("WARN Partitions whose new leader may lack committed records (unclean election): 1,"
                        + " namely orders-0");
    }

    /** A partition counts as recovering until its leader changes the ISR. */
    @Test
    void theLossOfARecoveringLeaderIsNoElection() {
        electUncleanly(0, 1);
        news();

        endLeadership();

        assertThat(news())
                .singleElement()
                .asString()
                .startsWith("WARN Partitions that can be neither read nor written");
    }

    @Test
    void aWarningNamesFiftyPartitionsAtMost() {
        for (int id = 1; id <= 50; id++) {
            images.apply(new PartitionRecord()
                    .topicId(ORDERS)
                    .partitionId(id)
                    .replicas(List.of(2, 1))
                    .isr(List.of(2))
                    .leader(2));
        }
        assertThat(news()).isEmpty();

        for (int id = 0; id <= 50; id++) {
            electUncleanly(id, 1);
        }

        assertThat(news())
                .singleElement()
                .asString()
                .contains("(unclean election): 51, such as orders-0, orders-1, ")
                .endsWith(", orders-49");
    }

    @Test
    void internalTopicsAreNamedLast() {
        Uuid offsets = new Uuid(2, 2);
        images.apply(new TopicRecord().name("__consumer_offsets").topicId(offsets));
        images.apply(new PartitionRecord()
                .topicId(offsets)
                .partitionId(0)
                .replicas(List.of(2, 1))
                .isr(List.of(2))
                .leader(2));
        assertThat(news()).isEmpty();

        images.apply(new PartitionChangeRecord().topicId(offsets).partitionId(0).leader(-1));
        endLeadership();

        assertThat(news()).singleElement().asString().contains("2, such as orders-0");
    }

    @Test
    void theReturnOfASingleReplicaFromACrashIsNoWarning() {
        images.apply(new PartitionChangeRecord()
                .topicId(ORDERS)
                .partitionId(0)
                .replicas(List.of(2))
                .isr(List.of())
                .leader(-1));
        news();

        electUncleanly(0, 2);

        assertThat(news()).isEmpty();
    }

    private void electUncleanly(int partition, int leader) {
        images.apply(new PartitionChangeRecord()
                .topicId(ORDERS)
                .partitionId(partition)
                .leader(leader)
                .isr(List.of(leader))
                .leaderRecoveryState(LeaderRecoveryState.RECOVERING.code()));
    }

    @Test
    void inactiveControllersReportNothing() {
        isActive = false;
        loseLeader();
        assertThat(news()).isEmpty();
    }

    @Test
    void theNextActiveControllerReportsAReturningBroker() {
        isActive = false;
        change(1, 10, FENCE, (byte) 0);
        assertThat(news()).isEmpty();

        isActive = true;
        change(1, 10, UNFENCE, (byte) 0);
        assertThat(news()).containsExactly("INFO Broker 1 is back");
    }

    @Test
    void aBrokerThatReturnedUnderAnotherControllerIsNotReportedLater() {
        change(1, 10, FENCE, (byte) 0);
        assertThat(news()).hasSize(1);
        isActive = false;
        change(1, 10, UNFENCE, (byte) 0);
        assertThat(news()).isEmpty();

        isActive = true;
        register(1, 20);
        change(1, 20, UNFENCE, (byte) 0);
        assertThat(news()).isEmpty();
    }
}
