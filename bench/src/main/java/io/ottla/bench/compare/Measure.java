package io.ottla.bench.compare;

/** A quantity that a {@link Comparison} measures on Kafka and on Ottla. */
enum Measure {
    CPU_MS_PER_MB("broker's CPU, ms/MB", false),
    CPU_US_PER_REQUEST("broker's CPU, µs/request", false),
    CPU_US_PER_RECORD("broker's CPU, µs/record", false),
    CPU_WITH_ACLS("broker's CPU, ratio to that without ACLs", false),
    CPU_WITH_ACCOUNTING_PERCENT("broker's CPU, % of that without accounting", false),
    CPU_WITH_PARTITIONS("broker's CPU, ratio to that with 100 partitions", false),
    ALL_CPU_S("broker's CPU with the JIT compilers, s", false),
    COMPILERS_S("JIT compilers' CPU, s", false),
    CPU_CORES("broker's CPU, cores", false),
    BUSIEST_CORES("busiest node's CPU, cores", false),
    SOCKETS("sockets", false),
    THREADS("threads", false),
    COMPILER_CORES("JIT compilers' CPU, cores", false),
    MB_PER_S("throughput, MB/s", true),
    REQUESTS_PER_S("throughput, requests/s", true),
    RECORDS_PER_S("throughput, records/s", true),
    P50_MS("latency p50, ms", false),
    P99_MS("latency p99, ms", false),
    P999_MS("latency p99.9, ms", false),
    P99_SPREAD("highest p99 of 10 s, ratio to the median", false),
    USUAL_WORST_MS("worst latency of 10 s, median, ms", false),
    WORST_MS("worst latency, ms", false),
    END_TO_END_P99_MS("latency to the consumer p99, ms", false),
    COMPILERS_PERCENT("JIT compilers' CPU, % of the broker's", false),
    IDLE_PERCENT("machine's idle time, %", true),
    RESIDENT_MIB("resident memory, MiB", false),
    RESIDENT_PEAK_MIB("most resident memory, MiB", false),
    GENERATOR_CORES("generator's CPU, cores", false),
    WORK_S("time of the work, s", false),
    WITH_START_S("time with the node's start, s", false),
    DISK_READ_MB("read from the disks, MB", false),
    KIB_PER_DISK_WRITE("records in a write request to a disk, KiB", true),
    CATCH_UP_S("time until the consumer has caught up, s", false),
    KEPT_PERCENT("producers' rate, % of the offered", true),
    START_MS("start to first record, ms", false),
    CREATE_S("creation, s", false),
    CLEAN_RESTART_S("restart after a clean stop, s", false),
    KILLED_RESTART_S("restart after kill -9, s", false),
    CLEAN_FIRST_RECORD_S("first record after a clean stop, s", false),
    KILLED_FIRST_RECORD_S("first record after kill -9, s", false),
    RECOVERY_S_PER_GB("restart for each GB to recover, s", false),
    MIB_PER_1000_PARTITIONS("memory per 1,000 partitions, MiB", false);

    private final String label;
    private final boolean moreIsBetter;

    Measure(String label, boolean moreIsBetter) {
        this.label = label;
        this.moreIsBetter = moreIsBetter;
    }

    String label() {
        return label;
    }

    boolean moreIsBetter() {
        return moreIsBetter;
    }
}
