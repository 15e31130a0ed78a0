package io.ottla.broker.monitoring.scrape;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Sample;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the memory, CPU time and open files of this process from the kernel and the JVM. Some values come from
 * {@code /proc}, and are missing on systems without it.
 *
 * <p>The metrics page shows all times in seconds. For example, {@code process_cpu_us_total} becomes
 * {@code process_cpu_seconds_total}. So most names on the page are the same as in Prometheus' own libraries.
 */
final class ProcessValues {
    private static final Path PROC = Path.of("/proc/self");
    private static final long BYTES_PER_KB = 1024;
    private static final long MICROS_PER_MILLI = 1_000;

    private ProcessValues() {}

    static List<Sample> samples() {
        List<Sample> samples = new ArrayList<>();
        samples.add(new Sample.Level(
                new MetricName(
                        "build_info",
                        Map.of(
                                "version",
                                Optional.ofNullable(
                                                ProcessValues.class.getPackage().getImplementationVersion())
                                        .orElse("(unpackaged)"),
                                "java",
                                Runtime.version().toString())),
                1));
        addProcess(samples);
        addJvm(samples);
        return samples;
    }

    private static void addProcess(List<Sample> samples) {
        ProcessHandle.Info self = ProcessHandle.current().info();
        self.totalCpuDuration()
                .ifPresent(time -> samples.add(
                        new Sample.Count(MetricName.of("process_cpu_us_total"), time.toMillis() * MICROS_PER_MILLI)));
        self.startInstant().ifPresent(start -> level(samples, "process_start_time_ms", start.toEpochMilli()));
        number("status", "VmRSS:").ifPresent(kb -> level(samples, "process_resident_memory_bytes", kb * BYTES_PER_KB));
        number("limits", "Max open files").ifPresent(most -> level(samples, "process_max_fds", most));
        try (Stream<Path> files = Files.list(PROC.resolve("fd"))) {
            level(samples, "process_open_fds", files.count());
        } catch (IOException otherSystem) {
            // The value is left out.
        }
    }

    /** The first number after {@code name} in a file of {@code /proc}; empty if there is none. */
    private static Optional<Long> number(String file, String name) {
        try (Stream<String> lines = Files.lines(PROC.resolve(file))) {
            return lines.filter(line -> line.startsWith(name))
                    .map(line -> line.substring(name.length()).strip().split("\\s+", 2)[0])
                    .filter(text -> text.matches("\\d{1,18}"))
                    .map(Long::parseLong)
                    .findFirst();
        } catch (IOException otherSystem) {
            return Optional.empty();
        }
    }

    private static void addJvm(List<Sample> samples) {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        addArea(samples, "heap", memory.getHeapMemoryUsage());
        addArea(samples, "nonheap", memory.getNonHeapMemoryUsage());
        level(
                samples,
                "jvm_threads_current",
                ManagementFactory.getThreadMXBean().getThreadCount());
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            samples.add(new Sample.Count(
                    MetricName.of("jvm_gc_collections_total", "gc", collector.getName()),
                    Math.max(0, collector.getCollectionCount())));
            samples.add(new Sample.Count(
                    MetricName.of("jvm_gc_time_ms_total", "gc", collector.getName()),
                    Math.max(0, collector.getCollectionTime())));
        }
    }

    private static void addArea(List<Sample> samples, String area, MemoryUsage usage) {
        samples.add(new Sample.Level(MetricName.of("jvm_memory_used_bytes", "area", area), usage.getUsed()));
        if (usage.getMax() >= 0) {
            samples.add(new Sample.Level(MetricName.of("jvm_memory_max_bytes", "area", area), usage.getMax()));
        }
    }

    private static void level(List<Sample> samples, String name, long value) {
        samples.add(new Sample.Level(MetricName.of(name), value));
    }
}
