package io.ottla.demo;

import io.ottla.demo.client.OwnBroker;
import io.ottla.demo.plot.Check;
import io.ottla.demo.surge.Fleet;
import io.ottla.demo.surge.Position;
import io.ottla.demo.surge.PriceList;
import io.ottla.demo.surge.SurgeApplication;
import io.ottla.demo.surge.SurgeTopics;
import io.ottla.demo.surge.Tripwire;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The demo of stream processing: prices for eight simulated minutes, in which the application crashes and a node is
 * killed. It is no {@link Show}, since it runs only on a cluster of its own.
 */
final class SurgeShow {
    private static final int MINUTES = 8;
    private static final int MINUTE_OF_CRASH = 3;
    private static final int MINUTE_OF_KILL = 6;

    /** Half of a minute's updates. */
    private static final int UPDATES_BEFORE_FAULT = 150;

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final OwnBroker cluster;
    private final SurgeTopics topics;
    private final PrintStream out;
    private final PriceList prices = new PriceList();
    private final Tripwire tripwire = new Tripwire();

    private SurgeShow(OwnBroker cluster, SurgeTopics topics, PrintStream out) {
        this.cluster = cluster;
        this.topics = topics;
        this.out = out;
    }

    /** Starts three nodes, and runs the demo on them. Returns whether all checks hold. */
    static boolean play(Path launcher, long seed, PrintStream out)
            throws DemoException, IOException, ExecutionException, InterruptedException {
        out.println("starting three nodes for this demo");
        try (OwnBroker cluster = OwnBroker.startCluster(launcher);
                SurgeTopics topics = SurgeTopics.create(cluster.bootstrap())) {
            out.println("the nodes run at " + cluster.bootstrap());
            List<Check> checks = new SurgeShow(cluster, topics, out).run(new Fleet(seed));
            checks.forEach(out::println);
            return checks.stream().allMatch(Check::holds);
        }
    }

    private List<Check> run(Fleet fleet) throws DemoException, IOException, ExecutionException, InterruptedException {
        // The simulated minutes lie in the past, since brokers refuse timestamps that are far ahead.
        long firstMinuteMs = (System.currentTimeMillis() / Fleet.MINUTE_MS - MINUTES) * Fleet.MINUTE_MS;
        out.println("drivers send their positions, and Kafka Streams computes each area's factor of the usual fare");
        printRow("minute", area -> area);
        var application =
                new SurgeApplication(cluster.bootstrap(), cluster.folder().resolve("streams"), tripwire);
        try (application) {
            for (int minute = 1; minute <= MINUTES; minute++) {
                long minuteMs = firstMinuteMs + (minute - 1) * Fleet.MINUTE_MS;
                armFault(minute);
                List<Fleet.Report> reports = fleet.drive(minuteMs);
                reports.forEach(prices::addSent);
                topics.send(reports);
                readUntil(prices::hasCaughtUp, "the prices of minute " + minute, application);
                printRow(
                        Integer.toString(minute),
                        area -> prices.surge(area, minuteMs).orElse("-"));
            }
        }
        // A repeated update could come after the last expected update.
        readUntil(topics::isAtEnd, "the end of the prices", application);
        return prices.judge();
    }

    private void armFault(int minute) throws IOException {
        if (minute == MINUTE_OF_CRASH) {
            tripwire.arm(UPDATES_BEFORE_FAULT, () -> {
                out.println("the application's thread crashes in the middle of a transaction");
                throw new IllegalStateException("the demo's planned crash");
            });
        } else if (minute == MINUTE_OF_KILL) {
            int nodeId = topics.leaderOfPrices();
            ProcessHandle node = cluster.node(nodeId);
            tripwire.arm(UPDATES_BEFORE_FAULT, () -> {
                node.destroyForcibly();
                node.onExit().join();
                out.println("node " + nodeId + " (process " + node.pid()
                        + ") is killed in the middle of a transaction, and stays down");
            });
        }
    }

    private void readUntil(BooleanSupplier isDone, String awaited, SurgeApplication application) throws DemoException {
        long sinceNanos = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            if (System.nanoTime() - sinceNanos > PATIENCE.toNanos()) {
                throw new DemoException("timed out while waiting for " + awaited
                        + application
                                .lastFailure()
                                .map(failure -> "; the application last failed with " + failure)
                                .orElse(""));
            }
            topics.poll(prices);
        }
    }

    private void printRow(String minute, UnaryOperator<String> cellOfArea) {
        out.println(String.format(Locale.ROOT, "%6s", minute)
                + Position.AREAS.stream()
                        .map(area -> String.format(Locale.ROOT, "%10s", cellOfArea.apply(area)))
                        .collect(Collectors.joining()));
    }
}
