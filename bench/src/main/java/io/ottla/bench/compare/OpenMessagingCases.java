package io.ottla.bench.compare;

import io.ottla.bench.compare.OpenMessagingCluster.Setup;
import io.ottla.bench.stock.OpenMessagingClients.Load;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The cases on an {@link OpenMessagingCluster}. */
final class OpenMessagingCases {
    private static final Load FIXED = Load.of(10_000, 1_024);
    private static final Load LARGE = Load.unlimited(1_024);
    private static final Load SMALL = Load.unlimited(100);

    /** 70 % of what a node's disk can write. */
    private static final Load DISK_FILLING = Load.of(85_000, 1_024);

    private static final Load BUSY = Load.of(60_000, 1_024);
    private static final Load DENSE = Load.of(200_000, 100);

    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** At the fixed rate, each log rolls about every 160 s. So retention is at work after four minutes. */
    private static final Setup USUAL = new Setup(Hardware.Kind.WHOLE_MACHINE, 100, FIXED, Duration.ofMinutes(4));

    private static final Setup IN_2_GB = new Setup(Hardware.Kind.SMALL_MEMORY, 100, LARGE, MINUTE);
    private static final Setup ON_SLOW_DISKS = new Setup(Hardware.Kind.CLOUD_DISK, 100, DISK_FILLING, MINUTE);
    private static final Setup FEW_PARTITIONS = new Setup(Hardware.Kind.WHOLE_MACHINE, 16, DENSE, MINUTE);
    private static final Setup FOR_FAILOVERS = new Setup(Hardware.Kind.WHOLE_MACHINE, 100, BUSY, MINUTE);

    private static final Case FIXED_RATE = new Case(
            "OpenMessaging, 10,000 records/s",
            Case.When.BY_NAME,
            OpenMessagingCluster.step(USUAL, FIXED, MINUTE),
            List.of(
                    Row.of(Measure.P50_MS, 1 / 2.0),
                    Row.of(Measure.P99_MS, 1 / 3.0),
                    Row.of(Measure.P999_MS),
                    Row.of(Measure.USUAL_WORST_MS),
                    Row.of(Measure.WORST_MS),
                    Row.of(Measure.END_TO_END_P99_MS),
                    Row.of(Measure.RECORDS_PER_S),
                    Row.of(Measure.CPU_US_PER_RECORD, 1 / 2.0),
                    Row.of(Measure.COMPILERS_PERCENT),
                    Row.of(Measure.IDLE_PERCENT)));

    private static final Case DELETION = new Case(
                    "OpenMessaging, a deleted topic",
                    Case.When.BY_NAME,
                    OpenMessagingCluster.withDeletion(USUAL, FIXED, Duration.ofMinutes(5)),
                    List.of(Row.of(Measure.P99_MS), Row.of(Measure.P99_SPREAD), Row.of(Measure.WORST_MS)))
            .without(Role.REFERENCE);

    private static final Case FLUSHING_KAFKA = new Case(
            "OpenMessaging, beside a Kafka that flushes",
            Case.When.BY_NAME,
            OpenMessagingCluster.besideFlushingKafka(USUAL, LARGE, MINUTE),
            List.of(Row.of(Measure.RECORDS_PER_S, 2), Row.of(Measure.CPU_US_PER_RECORD)));

    private static final Case DENSE_RATE = new Case(
            "OpenMessaging, 200,000 records/s",
            Case.When.BY_NAME,
            OpenMessagingCluster.step(FEW_PARTITIONS, DENSE, MINUTE),
            List.of(
                    Row.of(Measure.P99_MS),
                    Row.of(Measure.END_TO_END_P99_MS),
                    Row.of(Measure.RECORDS_PER_S),
                    Row.of(Measure.CPU_US_PER_RECORD)));

    private static final Case SLOW_DISKS = new Case(
            "OpenMessaging, slow disks",
            Case.When.BY_NAME,
            OpenMessagingCluster.step(ON_SLOW_DISKS, DISK_FILLING, MINUTE),
            List.of(
                    Row.of(Measure.P50_MS).ofFormer(1.1),
                    Row.of(Measure.P99_MS).ofFormer(1.1),
                    Row.of(Measure.P999_MS),
                    Row.of(Measure.RECORDS_PER_S),
                    Row.of(Measure.CPU_US_PER_RECORD).ofFormer(1.1),
                    Row.of(Measure.KIB_PER_DISK_WRITE),
                    Row.of(Measure.IDLE_PERCENT)));

    private static final Case FAILOVER = new Case(
            "OpenMessaging, failover",
            Case.When.BY_NAME,
            turn -> OpenMessagingCluster.of(turn, FOR_FAILOVERS).failOver(BUSY),
            List.of(
                    Row.of(Measure.CATCH_UP_S).ofFormer(1.1),
                    Row.of(Measure.WORST_MS).ofFormer(1.1),
                    Row.of(Measure.DISK_READ_MB)));

    /** The unlimited rounds come last, since the writeback of their records would disturb the others. */
    static final Family WHOLE_MACHINE = family(
            "Three nodes without TLS, Java clients as in OpenMessaging's benchmark",
            FIXED_RATE,
            DELETION,
            unlimited("OpenMessaging, unlimited, 100 bytes", USUAL, SMALL, 2, 0.35),
            unlimited("OpenMessaging, unlimited, 1 KB", USUAL, LARGE, 1.3, 0.55),
            FLUSHING_KAFKA);

    static final Family SIXTEEN_PARTITIONS = family("Three nodes with 16 partitions, and the same clients", DENSE_RATE);

    static final Family SMALL_MEMORY = family(
            "Three nodes with 2 GB each, and the same clients",
            unlimited("OpenMessaging, unlimited in 2 GB", IN_2_GB, LARGE, 1.7, 0.4));

    static final Family CLOUD_DISKS =
            family("Three nodes whose disks write 125 MB/s, and the same clients", SLOW_DISKS);
    static final Family FAILOVERS = family("Three nodes of which one is killed, and the same clients", FAILOVER);

    private OpenMessagingCases() {}

    private static Case unlimited(String name, Setup setup, Load load, double rateGoal, double cpuGoal) {
        return new Case(
                name,
                Case.When.BY_NAME,
                OpenMessagingCluster.step(setup, load, MINUTE),
                List.of(
                        Row.of(Measure.RECORDS_PER_S, rateGoal),
                        Row.of(Measure.CPU_US_PER_RECORD, cpuGoal),
                        Row.of(Measure.END_TO_END_P99_MS),
                        Row.of(Measure.GENERATOR_CORES),
                        Row.of(Measure.COMPILERS_PERCENT),
                        Row.of(Measure.IDLE_PERCENT)));
    }

    private static Family family(String name, Case... stages) {
        return new Family(name, 3, Stream.of(stages).map(List::of).toList(), Family.Order.ALONE, Cores.REAL);
    }
}
