package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.configdef.TopicKeyTable.Way;
import io.ottla.testkit.Guarantee;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The same cluster arrives alike by a mirror, a backup and a tiered bucket. The commands tell of each difference. */
@Tag("full")
@Guarantee("same-settings")
class ThreeWaysTest {

    private static final List<Row> TABLE = List.of(
            row("partitions", "8"),
            row("replicas", "3"),
            row("records", "6").but(Way.BUCKET, "5", "records that were not uploaded"),
            row("group billing", "2note"),
            row("group wide", "0x".repeat(8)),
            row("segment.ms", "9000000"),
            row("leader.replication.throttled.replicas", ""),
            row("remote.storage.enable", "true").but(Way.MIRROR, "false", "remote.storage.enable concerns the source"),
            row("retention.bytes", "5000000"),
            row("max.message.bytes", "2000000"),
            row("message.timestamp.type", "LogAppendTime"),
            row("flush.messages", "1")
                    .but(Way.MIRROR, Long.toString(Long.MAX_VALUE), "Set log.flush.interval.messages=1"),
            row("min.insync.replicas", "2").but(Way.MIRROR, "1", "Set min.insync.replicas=2"),
            row("unclean.leader.election.enable", "false")
                    .but(Way.MIRROR, "true", "Set unclean.leader.election.enable=false"),
            row("delete.retention.ms", "90000000"),
            row("share.isolation.level", "read_committed").but(Way.BUCKET, null, "settings of brokers and groups"),
            row("share.record.lock.duration.ms", "60000")
                    .but(Way.MIRROR, null, "share.record.lock.duration.ms")
                    .but(Way.BACKUP, null, "share.record.lock.duration.ms")
                    .but(Way.BUCKET, null, "settings of brokers and groups"));

    /** @param value null for a setting that does not arrive */
    private record Cell(String value, String told) {}

    private record Row(String fact, String usual, Map<Way, Cell> differences) {
        Row but(Way way, String value, String told) {
            differences.put(way, new Cell(value, told));
            return this;
        }
    }

    private static Row row(String fact, String usual) {
        return new Row(fact, usual, new EnumMap<>(Way.class));
    }

    @ParameterizedTest
    @EnumSource
    void eachFactArrivesOrItsDifferenceIsTold(Way way) {
        Journey.Arrival arrival = Journey.along(way, false);

        List<String> wrong = new ArrayList<>();
        for (Row row : TABLE) {
            Cell cell = row.differences().getOrDefault(way, new Cell(row.usual(), ""));
            String value = arrival.facts().get(row.fact());
            if (!Objects.equals(value, cell.value())) {
                wrong.add(row.fact() + " is " + value);
            } else if (!arrival.told().contains(cell.told())) {
                wrong.add(row.fact() + " differs in silence");
            }
        }
        assertThat(wrong).as(arrival.told()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = "BACKUP")
    void aCordonedBrokerCostsOnlyAReplica(Way way) {
        Journey.Arrival arrival = Journey.along(way, true);

        assertThat(arrival.facts()).as(arrival.told()).containsEntry("replicas", "2");
        assertThat(arrival.told()).contains("ottla balance --replicas 3");
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = "BACKUP", mode = EnumSource.Mode.EXCLUDE)
    void aCordonedBrokerCostsOnlyAReplicaOnTheOtherWays(Way way) {
        aCordonedBrokerCostsOnlyAReplica(way);
    }
}
