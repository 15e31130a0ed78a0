package io.ottla.bench.compare;

import static io.ottla.bench.compare.Case.When.ALL;
import static io.ottla.bench.compare.Case.When.BY_NAME;
import static io.ottla.bench.compare.Case.When.QUICK_TOO;
import static io.ottla.bench.compare.Loads.atRate;
import static io.ottla.bench.compare.Loads.checkingSample;
import static io.ottla.bench.compare.Loads.load;
import static io.ottla.bench.compare.Loads.onCluster;

import io.ottla.bench.load.Producers;
import java.time.Duration;
import java.util.List;

/**
 * The cases of the benchmark {@code bench/compare}, grouped by family. Each case has a name, the runs that include it,
 * the way to measure it, and its rows in the result table. A row may have a goal: the worst acceptable ratio of Ottla
 * to Kafka, or to a former installation. For throughput this is the lowest ratio, for all other measures the highest. Strings with {@code --} are
 * options of the load generator.
 */
final class CaseTable {
    /** One connection that produces batches of 64 KiB, the generator's default size. */
    private static final String BATCHES = "--producers=1 --depth=8";

    private static final String BATCHES_1 = BATCHES + " --acks=1";
    private static final String BATCHES_0 = BATCHES + " --acks=0";

    /** Requests with one small record each. */
    private static final String ONE = "--records=1 --record-size=100";

    private static final String PIPELINED = ONE + " --producers=1 --depth=64";

    /** Requests with a small batch each, as applications send them. */
    private static final String TEN = "--records=10 --record-size=100";

    private static final String HUNDRED_PRODUCERS = TEN + " --producers=100 --partitions=100 --depth=5";
    private static final String APPLICATIONS = TEN + " --producers=8 --depth=8 --partitions=8";

    /** The case that measures the highest rate. Other cases send at 10 % or 50 % of Kafka's highest rate. */
    private static final String MOST = "8 producers, as much as possible";

    /** Fetches from the page cache. */
    private static final String HOT = "--consumers=1 --fill=512";
    /** Fetches of one small record each, 64 in flight. */
    private static final String FETCH_ONE = ONE + " --fill=4 --consumers=1 --partitions=64 --depth=64 --fetch-bytes=1";
    /** Fetches from the disk. */
    private static final String COLD =
            "--consumers=1 --fill=1024 --evict={data} --at-end=STOP --warm-up=0 --seconds=60";

    private static final String TAIL = " --from-end --at-end=WAIT";
    private static final String TEN_READERS = "--consumers=10 --each-reads-all" + TAIL;

    private static final String SYNCED = ONE + " --topic-config=flush.messages=1";

    private static final Work APPEND = Work.ofMegabyte(1, 0);
    private static final Work SEND = Work.ofMegabyte(0, 1);

    private static final Row CPU_MB = Row.of(Measure.CPU_MS_PER_MB);
    /** Any broker that checks a compressed batch has to decompress it. */
    private static final Row CPU_MB_CHECKED = cpuMb(0.4, APPEND);

    private static final Row CPU_REQUEST = Row.of(Measure.CPU_US_PER_REQUEST);
    private static final Row P50 = Row.of(Measure.P50_MS, 1 / 3.0);
    private static final Row P99 = Row.of(Measure.P99_MS, 1 / 3.0);
    private static final Row P50_CLUSTER = Row.of(Measure.P50_MS, 1 / 2.0);
    private static final Row P50_SYNCED = Row.of(Measure.P50_MS);
    private static final Row P50_STOCK = Row.of(Measure.P50_MS);
    private static final Row P99_STOCK = Row.of(Measure.P99_MS);
    private static final Row MB = Row.of(Measure.MB_PER_S, 1);
    private static final Row REQUESTS = Row.of(Measure.REQUESTS_PER_S, 1);
    private static final Row WITH_ACLS = Row.of(Measure.CPU_WITH_ACLS);
    private static final Row CREATED = Row.of(Measure.CREATE_S);
    private static final Row IDLE_MEMORY = Row.of(Measure.RESIDENT_MIB, 1 / 3.5);
    private static final Row MEMORY = Row.of(Measure.RESIDENT_MIB, 1 / 3.0);
    private static final Row PARTITION_MEMORY = Row.of(Measure.MIB_PER_1000_PARTITIONS);
    private static final Row STARTED = Row.of(Measure.START_MS, 1 / 12.0);
    private static final Row RESTARTED = Row.of(Measure.CLEAN_RESTART_S);
    private static final Row RECOVERED_GB = Row.of(Measure.RECOVERY_S_PER_GB);
    private static final Row RECOVERED = Row.of(Measure.KILLED_RESTART_S, 1 / 5.0);

    static final Row HIGHEST_RATE = Row.of(Measure.MB_PER_S, 4);

    private static final String AT_200 = "production, 200 records/s";

    private static final Case FIRST_MINUTES = of(
                    "production, first two minutes",
                    BY_NAME,
                    Production.firstMinutes(),
                    Row.of(Measure.ALL_CPU_S).ofFormer(1 / 2.0),
                    Row.of(Measure.COMPILERS_S),
                    P99_STOCK)
            .without(Role.REFERENCE);

    /**
     * On two cores, the higher rate takes all CPU time that Kafka can get. Kafka then answers later and with more records at
     * once, and its CPU time grows no further.
     */
    private static final List<Case> WARM_PRODUCTION = List.of(
            of(AT_200, BY_NAME, Production.atRate(200), production(200, P99)),
            of(
                    "production, no records",
                    BY_NAME,
                    Production.withoutRecords(),
                    Row.of(Measure.CPU_CORES).ofFormer(1 / 2.0)),
            of("production, 2,000 records/s", BY_NAME, Production.atRate(2_000), production(2_000, P99.ofFormer(1))));

    private static final Case GROWN_TOPIC = of(
                    "production, topic grown to 2,000",
                    BY_NAME,
                    Production.withPartitions(2_000, 200, AT_200),
                    Row.of(Measure.CPU_US_PER_RECORD),
                    Row.of(Measure.CPU_WITH_PARTITIONS),
                    Row.of(Measure.RESIDENT_MIB),
                    P50_STOCK,
                    P99_STOCK)
            .without(Role.REFERENCE);

    /** The last cluster of the first stage goes on as the warm one. */
    private static final Family PRODUCTION = new Family(
            "Three nodes with TLS, SCRAM and ACLs, 100 partitions, Java clients",
            3,
            List.of(List.of(FIRST_MINUTES), WARM_PRODUCTION, List.of(GROWN_TOPIC)));

    private static final Family PRODUCE = family(
            "Produce, batches of 64 KiB",
            3,
            of("none, acks=all", QUICK_TOO, load(BATCHES), cpuMb(1 / 5.0, APPEND), MB),
            of("lz4, acks=all", QUICK_TOO, load(BATCHES + " --compression=lz4"), CPU_MB_CHECKED, MB),
            of("zstd, acks=all", ALL, load(BATCHES + " --compression=zstd"), CPU_MB_CHECKED, MB),
            of("gzip, acks=all", ALL, load(BATCHES + " --compression=gzip"), CPU_MB_CHECKED, MB),
            of("snappy, acks=all", ALL, load(BATCHES + " --compression=snappy"), CPU_MB_CHECKED, MB),
            of(
                    "lz4, only a sample checked",
                    ALL,
                    checkingSample(BATCHES + " --compression=lz4"),
                    CPU_MB.needing(APPEND),
                    MB),
            of(
                    "zstd, only a sample checked",
                    ALL,
                    checkingSample(BATCHES + " --compression=zstd"),
                    CPU_MB.needing(APPEND),
                    MB),
            of("none, acks=1", ALL, load(BATCHES_1), cpuMb(1 / 5.0, APPEND), MB),
            of("none, acks=0", ALL, load(BATCHES_0), cpuMb(1 / 5.0, APPEND), MB),
            of("lz4, acks=0", ALL, load(BATCHES_0 + " --compression=lz4"), CPU_MB_CHECKED, MB, MEMORY));

    private static final Family SMALL = family(
            "Produce, small requests",
            3,
            of(
                    "one record, 64 in flight",
                    QUICK_TOO,
                    load(PIPELINED),
                    cpuRequest(1 / 5.0).needing(Work.ofRequest(64)),
                    REQUESTS),
            of("one record, one in flight", ALL, load(ONE + " --producers=1"), CPU_REQUEST, REQUESTS, P50, P99),
            of("100 producers, 100 partitions, 10 records", ALL, load(HUNDRED_PRODUCERS), CPU_REQUEST, REQUESTS),
            of("100 partitions in turn", ALL, load(PIPELINED + " --partitions=100"), CPU_REQUEST, REQUESTS),
            of("1,000 partitions in turn", ALL, load(PIPELINED + " --partitions=1000"), CPU_REQUEST, REQUESTS));

    private static final Family FETCH = family(
            "Fetch",
            3,
            of("hot, 1 MiB a request", QUICK_TOO, load(HOT), cpuMb(1 / 2.0, SEND), MB),
            of("hot, 64 KiB a request", ALL, load(HOT + " --fetch-bytes=65536"), CPU_MB, MB),
            of("cold, 1 MiB a request", ALL, load(COLD), CPU_MB, MB),
            of("a writer at 50 MB/s, ten readers", ALL, load(BATCHES + " --rate=763 " + TEN_READERS), CPU_MB, MB),
            of("a writer and a reader, as much as possible", ALL, load(BATCHES + " --consumers=1" + TAIL), CPU_MB, MB));

    private static final Family LATENCY = family(
            "Latency at a fixed rate, batches of ten records, acks=all",
            3,
            of(MOST, ALL, load(APPLICATIONS), CPU_REQUEST, REQUESTS),
            of("10 % of Kafka's maximum", ALL, atRate(0.1, MOST, APPLICATIONS), P50, P99, CPU_REQUEST),
            of("50 % of Kafka's maximum", ALL, atRate(0.5, MOST, APPLICATIONS), P50, P99, CPU_REQUEST));

    private static final Family SYNC = family(
            "One record, with an fsync before its acknowledgement (flush.messages=1)",
            3,
            of("1 connection, fsync", ALL, load(SYNCED + " --producers=1"), REQUESTS, CPU_REQUEST, P50_SYNCED),
            of("32 connections, 1 partition, fsync", ALL, load(SYNCED + " --producers=32"), REQUESTS, P50_SYNCED),
            of("32 connections, 8 partitions, fsync", ALL, load(SYNCED + " --producers=32 --partitions=8"), REQUESTS));

    private static final Family CONNECTIONS = family(
            "Many connections",
            3,
            of("1,000 idle", ALL, load("--idle=1000"), Row.of(Measure.CPU_CORES), MEMORY),
            of("1,000 idle beside 64 in flight", ALL, load(PIPELINED + " --idle=1000"), cpuRequest(1 / 5.0), REQUESTS),
            of("1,000 busy", ALL, load(ONE + " --producers=1000 --partitions=100"), CPU_REQUEST, REQUESTS));

    private static final Family STOCK = family(
            "Kafka's own clients",
            3,
            of(
                    "ProducerPerformance, 1,000-byte records",
                    ALL,
                    StockClients.produce(1_000_000),
                    cpuMb(1 / 5.0, APPEND),
                    MB,
                    P99_STOCK),
            of("Java consumer, without a group", ALL, StockClients.consume(1_000_000), CPU_MB, MB),
            of("EndToEndLatency", ALL, StockClients.endToEnd(5_000), P50_STOCK, P99_STOCK));

    private static final Family TLS = family(
            "TLS 1.3",
            3,
            of("TLS, produce batches of 64 KiB", ALL, TlsBroker.load(BATCHES), cpuMb(1 / 4.0, APPEND), MB),
            of("TLS, fetch 1 MiB a request", ALL, TlsBroker.load(HOT), cpuMb(1 / 3.0, SEND), MB));

    private static final Family ACLS = family(
            "One record a request, 100,000 ACLs",
            3,
            of("ACLs, produce", ALL, new AclStep(PIPELINED), WITH_ACLS, CPU_REQUEST),
            of("ACLs, fetch", ALL, new AclStep(FETCH_ONE), WITH_ACLS, CPU_REQUEST));

    private static final Family ACCOUNTING = family(
                    "One record a request, with the traffic of each client counted",
                    3,
                    accounting("accounting, produce", PIPELINED),
                    accounting("accounting, fetch", FETCH_ONE))
            .without(Role.REFERENCE)
            .without(Role.FORMER);

    private static final Family START =
            family("Start on an empty folder", 3, of("start", QUICK_TOO, new StartUpStep(), STARTED, IDLE_MEMORY));

    private static final Family PARTITIONS = family(
            "Many partitions",
            1,
            of("1,000 partitions", ALL, new PartitionsStep(1_000), manyPartitions()),
            of("10,000 partitions", ALL, new PartitionsStep(10_000), manyPartitions()));

    /** Where three nodes share few cores, the latency changes from second to second. So it is measured for longer. */
    private static final String ONE_FOR_LONG = ONE + " --producers=1 --seconds=15";

    private static final IdlePartitionsStep IDLE = new IdlePartitionsStep(10_000);

    private static final Family CLUSTER = family(
            "Three nodes, each partition on all of them, acks=all",
            3,
            of("cluster, batches of 64 KiB", BY_NAME, onCluster(BATCHES), cpuMb(1 / 10.0, Work.ofMegabyte(3, 2)), MB),
            of("cluster, 64 in flight", BY_NAME, onCluster(PIPELINED), cpuRequest(1 / 5.0), REQUESTS),
            of("cluster, one in flight", BY_NAME, onCluster(ONE_FOR_LONG), P50_CLUSTER, CPU_REQUEST));

    /** One round, so that Kafka's nodes have ended when Ottla's are measured. They are busy even without load. */
    private static final Family LARGE_CLUSTER = family(
            "Three nodes with many partitions",
            1,
            of("cluster, 10,000 idle", BY_NAME, IDLE, Row.of(Measure.CPU_CORES), MEMORY),
            of(
                    "cluster, 10,000 idle, 64 in flight",
                    BY_NAME,
                    IDLE.beside(onCluster(PIPELINED)),
                    CPU_REQUEST,
                    REQUESTS));

    private static final Case IDLE_OF_THREE = idleNode("idle node of three", 3, Row.of(Measure.CPU_CORES, 1 / 3.0));
    private static final Case IDLE_OF_TWELVE =
            idleNode("idle node of twelve", 12, Row.of(Measure.CPU_CORES)).grownFrom(IDLE_OF_THREE.name());

    /** A round trip. */
    private static final Duration BETWEEN_ZONES = Duration.ofMillis(2);

    /** Without Kafka, which keeps a file open for each partition. */
    private static final Family VERY_MANY = family(
                    "Very many partitions",
                    1,
                    of("a hundred thousand", BY_NAME, new PartitionsStep(100_000), manyPartitions()))
            .without(Role.REFERENCE);

    private static final Family RESTARTS = family(
                    "Restarts with very many partitions",
                    3,
                    of(
                            "100,000 logs",
                            BY_NAME,
                            new RestartsStep(100_000),
                            Row.of(Measure.CLEAN_FIRST_RECORD_S).ofFormer(1 / 4.0),
                            RESTARTED.ofFormer(1 / 4.0),
                            Row.of(Measure.KILLED_FIRST_RECORD_S).ofFormer(1 / 4.0),
                            RECOVERED.ofFormer(1 / 4.0),
                            Row.of(Measure.RESIDENT_MIB)))
            .without(Role.REFERENCE);

    private static final Family GROUPS = family(
            "Groups and queues",
            3,
            of("groups, 10,000 offset commits/s", BY_NAME, GroupSteps.commits(), CPU_REQUEST, P99_STOCK),
            of(
                    "queue, ten workers on one partition",
                    BY_NAME,
                    GroupSteps.queue(),
                    Row.of(Measure.CPU_US_PER_RECORD),
                    Row.of(Measure.RECORDS_PER_S)));

    private static final Family UPKEEP = family(
            "Upkeep",
            3,
            of("compaction of 768 MB", ALL, new CompactionStep(), MB, CPU_MB),
            of("ten records while compaction and retention run", ALL, new UpkeepStep(), P50, P99, CPU_REQUEST),
            of("ten records while a reader is far behind", BY_NAME, new ColdReaderStep(), P50, P99, CPU_REQUEST),
            of("2 GB to recover after kill -9", ALL, new RecoveryStep(), RECOVERED, RECOVERED_GB));

    /**
     * All families. START comes first, while no broker runs yet. In a quick run, the cases after it share one broker.
     */
    static final List<Family> FAMILIES = List.of(
            START,
            PRODUCTION,
            PRODUCE,
            SMALL,
            FETCH,
            LATENCY,
            SYNC,
            CONNECTIONS,
            STOCK,
            family("One node, one Java producer with acks=all", 3, OneProducerStep.cases()),
            TLS,
            ACLS,
            ACCOUNTING,
            PARTITIONS,
            CLUSTER,
            LARGE_CLUSTER,
            alone("Three idle nodes with 200 replicas each", IDLE_OF_THREE),
            alone("Twelve idle nodes with 200 replicas each", IDLE_OF_TWELVE),
            alone(
                    "Three nodes with TLS, batches of 16 KB, two groups",
                    rates("no delay", Duration.ZERO, Producers.FULL_BATCHES)),
            alone(
                    "Three nodes with TLS, records with keys, two groups",
                    rates("50 producers", Duration.ZERO, Producers.FIFTY_WITH_KEYS)),
            alone(
                    "Three zones with TLS, batches of 16 KB, two groups",
                    rates("2 ms apart", BETWEEN_ZONES, Producers.FULL_BATCHES)),
            OpenMessagingCases.WHOLE_MACHINE,
            OpenMessagingCases.SIXTEEN_PARTITIONS,
            OpenMessagingCases.SMALL_MEMORY,
            OpenMessagingCases.CLOUD_DISKS,
            OpenMessagingCases.FAILOVERS,
            HistoryCases.TLS.family(),
            HistoryCases.PLAIN.family(),
            alone("Three nodes with and without flush.messages=1, batches of 4 KB", DurableStep.cases()),
            UPKEEP,
            GROUPS,
            VERY_MANY,
            RESTARTS);

    /**
     * The cases of docs/performance.md, the most important first. Those of a family share their brokers, which saves most
     * of the warming up.
     */
    static final List<Family> MANUAL = List.of(
            START,
            PRODUCTION,
            RESTARTS,
            GROUPS,
            TLS,
            picked(CLUSTER.name(), "cluster, batches"),
            picked(
                    "One node",
                    "ProducerPerformance",
                    "lz4, acks=all",
                    "zstd, acks=all",
                    "lz4, only a sample",
                    "one record, 64",
                    "hot, 1 MiB"));

    private CaseTable() {}

    private static Family picked(String name, String... cases) {
        return Selection.together(name, Selection.of(FAMILIES, false, List.of(cases)), 3);
    }

    private static Case accounting(String name, String options) {
        return of(name, BY_NAME, new AccountingStep(options), Row.of(Measure.CPU_WITH_ACCOUNTING_PERCENT), CPU_REQUEST);
    }

    private static Row cpuMb(double goal, Work work) {
        return Row.of(Measure.CPU_MS_PER_MB, goal).needing(work);
    }

    private static Row cpuRequest(double goal) {
        return Row.of(Measure.CPU_US_PER_REQUEST, goal);
    }

    private static Row[] production(int recordsPerSecond, Row p99) {
        return new Row[] {
            Row.of(Measure.CPU_US_PER_RECORD, 1 / 4.0).ofFormer(1).needing(Work.ofRecord(recordsPerSecond)),
            Row.of(Measure.CPU_CORES),
            Row.of(Measure.RESIDENT_MIB, 1 / 6.0),
            P50_STOCK,
            p99
        };
    }

    private static Row[] manyPartitions() {
        return new Row[] {CREATED, CPU_REQUEST, REQUESTS, PARTITION_MEMORY, MEMORY, RESTARTED, RECOVERED};
    }

    private static Case idleNode(String name, int nodes, Row cpu) {
        return of(
                name,
                BY_NAME,
                new IdleNodeStep(nodes),
                cpu,
                Row.of(Measure.BUSIEST_CORES),
                Row.of(Measure.RESIDENT_MIB),
                Row.of(Measure.SOCKETS),
                Row.of(Measure.THREADS));
    }

    private static Case[] rates(String variant, Duration roundTrip, Producers producers) {
        RateSteps.Site site = RateSteps.apart(roundTrip);
        String highest = "highest rate, " + variant;
        String given = "given rate, " + variant;
        return new Case[] {
            of(highest, BY_NAME, RateSteps.highest(highest, site, producers), carried(HIGHEST_RATE)),
            of(given, BY_NAME, RateSteps.given(given, site, producers), carried(Row.of(Measure.MB_PER_S)))
        };
    }

    static Row[] carried(Row rate) {
        return new Row[] {
            rate, CPU_MB, P50_STOCK, P99_STOCK, Row.of(Measure.COMPILER_CORES), Row.of(Measure.GENERATOR_CORES)
        };
    }

    private static Family alone(String name, Case... cases) {
        return new Family(name, 3, List.of(List.of(cases)), Family.Order.ALONE, Cores.REAL);
    }

    private static Family family(String name, int rounds, Case... cases) {
        return Family.of(name, rounds, List.of(cases));
    }

    private static Case of(String name, Case.When when, Step step, Row... rows) {
        return new Case(name, when, step, List.of(rows));
    }
}
