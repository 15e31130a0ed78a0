package io.ottla.bench.zones;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/** Runs the steps of a case, prints a row for each as soon as it ends, and keeps the goals. */
final class Steps {
    private static final int WARNINGS_SHOWN = 12;
    private static final int WARNING_LENGTH = 200;

    interface Step {
        void run() throws IOException, ExecutionException, InterruptedException;
    }

    private final Brokers brokers;
    private final Topics topics;
    private final NumberedWrites writes;
    private final List<String> goals = new ArrayList<>();
    private boolean hasMissed;
    private long epoch;

    Steps(Brokers brokers, Topics topics, NumberedWrites writes) {
        this.brokers = brokers;
        this.topics = topics;
        this.writes = writes;
    }

    /** Starts the brokers, creates the topics, and leaves the producer writing. */
    void setUp(int recordsPerSecond) throws IOException, ExecutionException, InterruptedException {
        createTopics();
        run("write to each partition", () -> {
            writes.writeToAll();
            topics.awaitInSync();
        });
        writes.begin(recordsPerSecond);
    }

    /** Starts the brokers, and creates the topics. */
    void createTopics() throws IOException, ExecutionException, InterruptedException {
        System.out.println("| step | time, s | slowest write, s | brokers' CPU, s | largest broker, MiB "
                + "| controller elections | warnings |\n|---|---:|---:|---:|---:|---:|---:|");
        run("start the brokers", () -> {
            brokers.start(brokers.ids());
            topics.awaitBrokers(brokers.ids().size());
            epoch = topics.quorum().leaderEpoch();
        });
        run("create the topics, until all replicas have logs", () -> {
            topics.create();
            brokers.awaitLogs((long) topics.partitions().size() * Topics.REPLICAS);
        });
    }

    /** Returns the slowest write of the step. */
    Duration run(String name, Step step) throws IOException, ExecutionException, InterruptedException {
        long cpuMs = brokers.cpuMs();
        int warnings = brokers.warnings().size();
        long beganNanos = System.nanoTime();
        step.run();
        double seconds = (System.nanoTime() - beganNanos) / 1e9;
        Duration slowestWrite = writes.takeLongestWait();
        long earlierEpoch = epoch;
        epoch = topics.quorum().leaderEpoch();
        System.out.printf(
                Locale.ROOT,
                "| %s | %.1f | %.1f | %.1f | %d | %d | %,d |%n",
                name,
                seconds,
                slowestWrite.toMillis() / 1e3,
                (brokers.cpuMs() - cpuMs) / 1e3,
                brokers.largestResidentKib() / 1024,
                epoch - earlierEpoch,
                brokers.warnings().size() - warnings);
        return slowestWrite;
    }

    /** Ends the writes, and checks them. */
    void readBack() throws IOException, ExecutionException, InterruptedException {
        run("read all records", () -> {
            writes.end();
            List<Exception> failures = writes.failures();
            goal(
                    "no write fails",
                    failures.isEmpty(),
                    failures.size() + " failed" + (failures.isEmpty() ? "" : ", first by " + failures.getFirst()));
            NumberedWrites.Audit audit = writes.readBack();
            goal("each acknowledged record is read once", audit.missing() + audit.duplicated() == 0, audit.toString());
        });
    }

    void goal(String goal, boolean isMet, String seen) {
        goals.add((isMet ? "met: " : "MISSED: ") + goal + " (" + seen + ")");
        hasMissed |= !isMet;
    }

    /** Prints the most frequent warnings and the goals. Returns true if all goals are met. */
    boolean printOutcome() throws IOException {
        List<String> warnings = brokers.warnings();
        long blames = warnings.stream()
                .filter(line -> line.contains("firewall") || line.contains("MTU"))
                .count();
        goal("no warning blames the network", blames == 0, blames + " do");
        System.out.println("\nThe most frequent warnings:");
        warnings.stream()
                .map(line -> line.replaceAll("[\\w-]{22}\\b|\\d+", "N"))
                .map(line -> line.substring(0, Math.min(line.length(), WARNING_LENGTH)))
                .collect(Collectors.groupingBy(line -> line, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(WARNINGS_SHOWN)
                .forEach(each -> System.out.printf("%8d %s%n", each.getValue(), each.getKey()));
        System.out.println();
        goals.forEach(System.out::println);
        return !hasMissed;
    }
}
