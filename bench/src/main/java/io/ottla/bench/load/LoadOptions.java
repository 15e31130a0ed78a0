package io.ottla.bench.load;

import io.ottla.wire.batch.Compression;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The options of the load generator {@code bench/load}. The cases of {@code bench/compare} use the same options.
 * Unchanged once they are parsed.
 */
@Command(
        name = "bench/load",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Puts load on a broker, and reports throughput, latency and the broker's CPU time.")
public final class LoadOptions {
    @Option(names = "--broker", description = "host:port of the broker", defaultValue = "127.0.0.1:9092")
    String broker;

    @Option(names = "--tls", description = "host:port of a listener for TLS, for the connections that produce or fetch")
    String tls;

    @Option(names = "--authority", description = "a PEM file with the authority that signed the broker's certificate")
    Path authority;

    @Option(
            names = "--pid",
            split = ",",
            description = "the broker's process id, to measure its CPU time and memory. For a cluster, give the ids of"
                    + " all brokers, separated by commas; the sums are reported")
    List<Long> pids = List.of();

    @Option(names = "--topic", description = "the topic; created if it is missing", defaultValue = "bench")
    String topic;

    @Option(names = "--partitions", description = "partitions of the topic", defaultValue = "1")
    int partitions;

    @Option(names = "--topic-config", description = "key=value, for a new topic")
    Map<String, String> topicConfigs = new LinkedHashMap<>();

    @Option(names = "--producers", description = "connections that produce", defaultValue = "0")
    int producers;

    @Option(names = "--consumers", description = "connections that fetch", defaultValue = "0")
    int consumers;

    @Option(names = "--idle", description = "connections that do nothing", defaultValue = "0")
    int idle;

    @Option(names = "--depth", description = "requests in flight on each connection", defaultValue = "1")
    int depth;

    @Option(names = "--batch", description = "bytes of a batch as sent; ignored with --records", defaultValue = "65536")
    int batchBytes;

    @Option(names = "--records", description = "records in a batch; 0: as many as fit", defaultValue = "0")
    int records;

    @Option(names = "--record-size", description = "bytes of a record's value", defaultValue = "1000")
    int recordBytes;

    @Option(names = "--value-file", description = "a file with the value of each record; a batch has --records of them")
    Path valueFile;

    @Option(names = "--compression", description = "none, gzip, snappy, lz4 or zstd", defaultValue = "none")
    String compression;

    @Option(names = "--acks", description = "0, 1 or -1", defaultValue = "-1")
    short acks;

    @Option(
            names = "--rate",
            description = "requests per second over all connections; 0: as many as possible",
            defaultValue = "0")
    double rate;

    @Option(names = "--fetch-bytes", description = "bytes to ask for in one fetch", defaultValue = "1048576")
    int fetchBytes;

    @Option(names = "--fetch-wait-ms", description = "the longest wait of a fetch for data", defaultValue = "500")
    int fetchWaitMs;

    @Option(
            names = "--at-end",
            description = "what consumers do at the end: ${COMPLETION-CANDIDATES}",
            defaultValue = "BEGIN_AGAIN")
    Fetching.AtEnd atEnd;

    @Option(names = "--from-end", description = "consumers begin at the end of the partitions, not at the beginning")
    boolean fromEnd;

    @Option(names = "--each-reads-all", description = "each consumer reads all partitions, not only its share")
    boolean eachReadsAll;

    @Option(names = "--warm-up", description = "seconds of load before measuring begins", defaultValue = "5")
    double warmUpSeconds;

    @Option(
            names = "--settle",
            description = "the most seconds to add to the warm-up while the broker's JIT compilers are busy",
            defaultValue = "0")
    double settleSeconds;

    @Option(names = "--fill", description = "megabytes to produce before the measurement", defaultValue = "0")
    int fillMegabytes;

    @Option(names = "--evict", description = "a folder whose files are dropped from the page cache before measuring")
    Path evict;

    @Option(names = "--delete", description = "delete the topic at the end")
    boolean delete;

    @Option(names = "--seconds", description = "seconds to measure; with --at-end STOP, at most", defaultValue = "10")
    double seconds;

    @Option(names = "--threads", description = "threads that serve connections", defaultValue = "1")
    int threads;

    private LoadOptions() {}

    static CommandLine commandLine() {
        return new CommandLine(new LoadOptions())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOverwrittenOptionsAllowed(true);
    }

    /** Reads options as they are written on a command line. */
    public static LoadOptions parse(String... arguments) {
        CommandLine commandLine = commandLine();
        commandLine.parseArgs(arguments);
        return (LoadOptions) commandLine.getCommandSpec().userObject();
    }

    /**
     * The requests per second with which the producers write {@code bytesPerSecond}. If {@code --rate} is given, it is
     * returned instead. Without producers, the result is 0: no limit.
     */
    public double rateOf(double bytesPerSecond) {
        if (rate > 0 || producers == 0) {
            return rate;
        }
        return bytesPerSecond / (records == 0 ? batchBytes : (double) records * recordBytes);
    }

    /** The options for filling the topic before the measurement. */
    LoadOptions filling() {
        LoadOptions fill = parse(
                "--broker=" + broker, "--topic=" + topic, "--partitions=" + partitions, "--producers=1", "--depth=8");
        fill.batchBytes = batchBytes;
        fill.records = records;
        fill.recordBytes = recordBytes;
        fill.valueFile = valueFile;
        fill.compression = compression;
        fill.topicConfigs = topicConfigs;
        return fill;
    }

    InetSocketAddress address() {
        return address(broker);
    }

    static InetSocketAddress address(String broker) {
        int colon = broker.lastIndexOf(':');
        return new InetSocketAddress(broker.substring(0, colon), Integer.parseInt(broker.substring(colon + 1)));
    }

    Payload.Batch batch() {
        Compression packing = Compression.forName(compression)
                .orElseThrow(() -> new IllegalArgumentException(
                        "unknown compression '" + compression + "'; use none, gzip, snappy, lz4 or zstd"));
        if (valueFile != null) {
            return Payload.ofFile(Math.max(1, records), valueFile, packing);
        }
        return records > 0
                ? Payload.ofRecords(records, recordBytes, packing)
                : Payload.ofSize(batchBytes, recordBytes, packing);
    }
}
