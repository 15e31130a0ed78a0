package io.ottla.bench.soak.cluster;

import io.ottla.bench.soak.history.Gauge;
import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures a running node. */
public final class Gauges {
    private static final Duration AT_MOST = Duration.ofMinutes(1);
    private static final int KIB = 1024;
    private static final Pattern LIVE_BYTES = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

    /** Native memory tracking counts direct buffers as "Other". */
    private static final Pattern DIRECT_KIB = Pattern.compile("Other \\(reserved=\\d+KB, committed=(\\d+)KB");

    private static final Pattern DIRECT_PEAK_KIB = Pattern.compile("tag=Other[^\\n]*\\(peak=(\\d+)KB");

    /** A node's memory in direct buffers, those that await a collection included. */
    public record DirectKib(long now, long peak) {}

    private Gauges() {}

    /** Starts no collection. The node needs {@code -XX:NativeMemoryTracking=summary}. */
    public static DirectKib directKib(Target node) throws IOException {
        String memory = ask(node, "VM.native_memory summary");
        long now = find(DIRECT_KIB, memory);
        return new DirectKib(now, DIRECT_PEAK_KIB.matcher(memory).find() ? find(DIRECT_PEAK_KIB, memory) : now);
    }

    /** @param report gets the objects by class and the native memory, which tell the cause of a growth */
    static Map<Gauge, Long> of(Target node, Path report) throws IOException {
        // The histogram begins with a full collection.
        String memory = ask(node, "GC.class_histogram\nVM.native_memory summary");
        Files.writeString(report, memory);
        Metrics metrics = Metrics.of(node.settings());
        Map<Gauge, Long> values = new EnumMap<>(Gauge.class);
        for (Gauge gauge : Gauge.values()) {
            values.put(
                    gauge,
                    switch (gauge) {
                        case HEAP_KIB -> find(LIVE_BYTES, memory) / KIB;
                        case DIRECT_MEMORY_KIB -> find(DIRECT_KIB, memory);
                        case THREADS -> metrics.get("jvm_threads_current");
                        case OPEN_FILES -> metrics.get("process_open_fds");
                        case CONSUMER_OFFSETS_KIB -> topicKib(node, "__consumer_offsets");
                        case TRANSACTION_STATE_KIB -> topicKib(node, "__transaction_state");
                        case SHARE_GROUP_STATE_KIB -> topicKib(node, "__share_group_state");
                        case METADATA_LOG_KIB -> topicKib(node, "__cluster_metadata");
                    });
        }
        return values;
    }

    /** Runs commands of {@code jcmd}, one on each line. */
    static String ask(Target node, String commands) throws IOException {
        Path file = Files.writeString(node.settings().workFolder().resolve("jcmd"), commands + "\n");
        List<String> command = List.of(
                Installation.java().resolveSibling("jcmd").toString(),
                "-J-XX:+UseSerialGC",
                "-J-XX:TieredStopAtLevel=1",
                Long.toString(node.pid()),
                "-f",
                file.toString());
        ToolResult result;
        try {
            result = ToolProcess.run(command, null, AT_MOST);
        } catch (AssertionError late) {
            throw new IOException("jcmd got no answer", late);
        }
        if (result.exitCode() != 0) {
            throw new IOException("jcmd failed: " + result);
        }
        return result.text();
    }

    private static long find(Pattern pattern, String text) throws IOException {
        Matcher found = pattern.matcher(text);
        if (!found.find()) {
            throw new IOException("the answer of jcmd lacks " + pattern);
        }
        return Long.parseLong(found.group(1));
    }

    /** Uses {@link File}, which takes a file that has just vanished as empty. */
    private static long topicKib(Target node, String topic) {
        return children(node.dataFolder().toFile())
                        .filter(folder -> folder.getName().startsWith(topic + "-"))
                        .flatMap(Gauges::children)
                        .filter(file -> file.getName().matches(".*\\.(log|checkpoint)"))
                        .mapToLong(File::length)
                        .sum()
                / KIB;
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }
}
