package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.decide.election.LogReport;
import io.ottla.controller.decide.election.LogSummary;
import io.ottla.controller.decide.election.Logs;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.decide.partition.ElectLeaders;
import io.ottla.controller.decide.partition.ReportLogs;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.FeatureRange;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests that a running controller holds elections by logs, after a crash of itself and the brokers 2, 3 and 4. */
final class LogElectionsTest {
    private static final int PARTITIONS = LogElections.PARTITIONS_MAX + 1;
    private static final ElectLeaders BY_OPERATOR = new ElectLeaders(ElectLeaders.Kind.UNCLEAN, Optional.empty());

    private final Harness harness = new Harness(1);
    private final List<Integer> started = new ArrayList<>();

    LogElectionsTest() throws IOException {
        harness.open();
        start(2, 3, 4);
        var topic = new CreateTopics.NewTopic("t", PARTITIONS, (short) 3, List.of(), Map.of());
        harness.call(new CreateTopics(List.of(topic), false));
        harness.killAndOpen();
        started.clear();
    }

    @Test
    void allPartitionsGetLeadersRightAfterTheLastReport() throws IOException {
        start(2, 3, 4);
        report(2, "0?");
        report(3, "00?");
        report(4, "0?");

        assertThat(harness.image().topics().counts().ledBy(3)).isEqualTo(PARTITIONS);
    }

    @Test
    void theWaitForABrokerThatWasNeverHeardEndsByItself() throws IOException {
        passSeconds(10);
        start(2, 3);
        report(2, "0");
        report(3, "00");

        passSeconds(9);
        assertThat(harness.image().topics().counts().leaderless()).isEqualTo(PARTITIONS);
        passSeconds(1);
        assertThat(harness.image().topics().counts().ledBy(3)).isEqualTo(PARTITIONS);
    }

    @Test
    void theOperatorsElectionIsRepeatedUntilADeadLeaderIsFenced() throws IOException {
        start(2, 3);
        assertThatThrownBy(() -> harness.call(BY_OPERATOR)).hasMessageContaining("NOT_CONTROLLER");
        passSeconds(10);
        assertThatThrownBy(() -> harness.call(BY_OPERATOR)).hasMessageContaining("NOT_CONTROLLER");
        report(2, "0?");
        report(3, "00?");

        harness.call(BY_OPERATOR);

        assertThat(harness.image().topics().counts().ledBy(3)).isEqualTo(PARTITIONS);
    }

    @Test
    void anUncleanElectionWaitsForABrokerThatHasOnlyRegistered() throws IOException {
        start(2, 3);
        register(4);
        report(2, "0?");
        report(3, "0?");

        assertThatThrownBy(() -> harness.call(BY_OPERATOR)).hasMessageContaining("NOT_CONTROLLER");
        heartbeat(4);
        report(4, "00?");

        assertThat(harness.image().topics().counts().ledBy(4)).isEqualTo(PARTITIONS);
    }

    @Test
    void theOperatorIsToldOfReplicasThatNeverReport() throws IOException {
        start(2, 3);
        passSeconds(20);

        ApiError error = harness.call(BY_OPERATOR)
                .getFirst()
                .partitions()
                .getFirst()
                .error()
                .orElseThrow();

        assertThat(error.code()).isEqualTo(ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE);
        assertThat(error.message()).contains("[2, 3]");
    }

    private void start(int... brokers) throws IOException {
        for (int id : brokers) {
            register(id);
            heartbeat(id);
            started.add(id);
        }
    }

    private void register(int id) throws IOException {
        RegisterBroker plain = harness.registration(id, new Uuid(9, id));
        SortedMap<String, FeatureRange> features = new TreeMap<>(plain.features());
        features.put(BrokerRegistration.HEALING_FEATURE, new FeatureRange((short) 0, (short) 1));
        features.put(BrokerRegistration.ABSENT_LOGS_FEATURE, new FeatureRange((short) 0, (short) 1));
        harness.call(new RegisterBroker(
                id,
                plain.clusterId(),
                plain.incarnationId(),
                plain.listeners(),
                features,
                plain.rack(),
                plain.logDirs(),
                OptionalLong.empty()));
    }

    private void report(int broker, String log) throws IOException {
        TopicImage topic = harness.image().topics().topic("t");
        LogSummary summary = Logs.of(broker, log);
        List<LogReport> reports = new ArrayList<>();
        topic.partitions()
                .forEach((id, partition) -> reports.add(
                        new LogReport(new PartitionId(topic.id(), id), partition.partitionEpoch(), summary)));
        harness.call(new ReportLogs(broker, epochOf(broker), reports));
        runWhatIsDue();
    }

    private void passSeconds(int seconds) throws IOException {
        for (int second = 0; second < seconds; second++) {
            for (int broker : started) {
                heartbeat(broker);
            }
            harness.nowMs += 1_000;
            runWhatIsDue();
        }
    }

    private void runWhatIsDue() throws IOException {
        while (harness.loop().nextDeadlineMs() <= harness.nowMs) {
            harness.turn();
        }
    }

    private void heartbeat(int broker) throws IOException {
        harness.call(harness.heartbeat(broker, epochOf(broker), false));
    }

    private long epochOf(int broker) {
        return harness.image().nodes().broker(broker).epoch();
    }
}
