package io.ottla.bench.zones;

import io.ottla.bench.proc.ProcessUsage;
import io.ottla.compat.Installation;
import io.ottla.compat.accidents.Terminal;
import io.ottla.compat.process.OttlaProcess;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ReferenceJvm;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The processes of a cluster, and the commands of its operator. Nodes 1 to 3 are controllers too. */
final class Brokers implements AutoCloseable {
    private static final Duration COMMAND_WITHIN = Duration.ofMinutes(15);
    private static final Pattern WARNING = Pattern.compile(" (WARN|ERROR) ");

    /** Java's own limits for inlining replace the launcher's, which count on the optimising compiler. */
    private static final List<String> C1 = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:C1MaxInlineSize=35",
            "-XX:C1MaxInlineLevel=9",
            "-XX:ActiveProcessorCount=1");

    private final Path folder;
    private final ProcessCluster cluster;
    private final Map<Long, Long> cpuMsByPid = new HashMap<>();

    Brokers(TargetKind kind, Path folder, int count, boolean isC1) {
        this.folder = folder;
        List<String> options = isC1 ? C1 : List.of();
        cluster = ProcessCluster.in(folder)
                .size(count)
                .replicated()
                .program(node -> kind == TargetKind.OTTLA
                        ? new OttlaProcess(node, Installation.ottlaHome(), options)
                        : kind.create(node.with(isC1 ? ReferenceJvm.QUICK : ReferenceJvm.STOCK)))
                .create();
        cluster.format();
    }

    List<Integer> ids() {
        return cluster.ids();
    }

    Map<String, Object> connection() {
        return cluster.connection();
    }

    void start(List<Integer> ids) {
        cluster.start(ids);
    }

    void stop(List<Integer> ids) {
        countCpu();
        cluster.stop(ids);
    }

    void kill(int id) {
        countCpu();
        cluster.kill(List.of(id));
    }

    /** Sets the rack of a broker that is down. */
    void setRack(int id, String rack) {
        cluster.configure(id, cluster.node(id).settings().with("broker.rack", rack));
    }

    /** Runs {@code ottla} with these arguments, and adds its output to {@code commands.log}. */
    ToolResult ask(String arguments) throws IOException {
        Instant began = Instant.now();
        String line = "ottla " + arguments + " --bootstrap-server " + cluster.bootstrap();
        ToolResult result =
                ToolProcess.run(new Terminal(folder, cluster.bootstrap()).command(line), null, COMMAND_WITHIN);
        Files.writeString(
                folder.resolve("commands.log"),
                "%s to %s: ottla %s%n%s%n".formatted(began, Instant.now(), arguments, result),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        return result;
    }

    /** Like {@link #ask}, for a command that has to succeed. */
    void run(String arguments) throws IOException {
        ToolResult result = ask(arguments);
        if (result.exitCode() != 0) {
            throw new IllegalStateException("ottla " + arguments + " has failed with " + result);
        }
    }

    /** The CPU time of all brokers so far. What a broker spends on its stop is missing. */
    long cpuMs() {
        countCpu();
        return cpuMsByPid.values().stream().mapToLong(Long::longValue).sum();
    }

    private void countCpu() {
        pids().forEach(pid -> cpuMsByPid.put(pid, ProcessUsage.of(pid).cpuMs()));
    }

    long largestResidentKib() {
        return pids().mapToLong(pid -> ProcessUsage.of(pid).residentKib()).max().orElse(0);
    }

    private Stream<Long> pids() {
        return cluster.nodes().stream().filter(Target::isRunning).map(Target::pid);
    }

    /** The warnings and errors in all brokers' logs so far, without their times. */
    List<String> warnings() throws IOException {
        List<String> warnings = new ArrayList<>();
        for (Target node : cluster.nodes()) {
            if (Files.exists(node.logFile())) {
                try (Stream<String> lines = Files.lines(node.logFile(), StandardCharsets.ISO_8859_1)) {
                    lines.map(line -> WARNING.split(line, 2))
                            .filter(parts -> parts.length == 2)
                            .forEach(parts -> warnings.add(parts[1].strip()));
                }
            }
        }
        return warnings;
    }

    /** Waits until the brokers have this many logs of the {@link Topics}. The metadata is ahead of them. */
    void awaitLogs(long count) throws InterruptedException {
        Topics.await(count + " logs", () -> countLogs() == count);
    }

    private long countLogs() throws IOException {
        long count = 0;
        for (Target node : cluster.nodes()) {
            try (Stream<Path> logs = Files.list(node.dataFolder())) {
                count += logs.map(log -> log.getFileName().toString())
                        .filter(name -> name.startsWith(Topics.PREFIX) && !name.endsWith("-delete"))
                        .count();
            }
        }
        return count;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
