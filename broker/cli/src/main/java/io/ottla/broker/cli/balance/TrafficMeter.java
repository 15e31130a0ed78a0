package io.ottla.broker.cli.balance;

import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.control.balance.Snapshot;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.LeaderLoad;
import io.ottla.broker.text.Words;
import io.ottla.controller.balance.TrafficLevels;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Measures the partitions' traffic once, by reading the brokers' counters at intervals. Tells the user the outcome. */
final class TrafficMeter {
    private static final int PERIODS = 10;
    private static final String BY_COUNTS = " The plan goes by counts and sizes.";

    private final ClusterAdmin cluster;
    private final ClientClock clock;
    private final Consumer<String> out;
    private final SteadyRates steadyRates = new SteadyRates();
    /** The partitions that the brokers store, and that the metadata does not list for this user. */
    private final Set<TopicPartition> hidden = new HashSet<>();

    TrafficMeter(ClusterAdmin cluster, ClientClock clock, Consumer<String> out) {
        this.cluster = cluster;
        this.clock = clock;
        this.out = out;
    }

    Traffic measure(Snapshot now, long measureMs) throws InterruptedException {
        try {
            List<Integer> silent = readFirst(now);
            if (!silent.isEmpty()) {
                sayUnknown("Kafka and Ottla before 1.4.0 do not report it (" + Words.numbered("broker", silent) + ")");
                return Traffic.UNKNOWN;
            }
            out.accept("Measuring the traffic for up to " + Words.span(measureMs) + ".");
            return judge(watch(now, measureMs), now);
        } catch (IOException e) {
            sayUnknown(e.getMessage());
            return Traffic.withoutRates(Traffic.Kind.UNKNOWN);
        }
    }

    /** Returns the brokers that have no counters. */
    private List<Integer> readFirst(Snapshot now) throws IOException {
        List<Integer> silent = new ArrayList<>();
        for (int id : cluster.running().keySet()) {
            Optional<LeaderLoad> load = cluster.disks(id).load();
            if (load.isEmpty()) {
                silent.add(id);
            } else {
                steadyRates.add(id, load.get().bytes(), clock.steadyMs());
                hidden.addAll(load.get().bytes().keySet());
            }
        }
        hidden.removeAll(now.states().keySet());
        return silent;
    }

    /** Ends after the first period if that is quiet, so that an idle cluster hardly delays the command. */
    private Map<TopicPartition, Long> watch(Snapshot now, long measureMs) throws IOException, InterruptedException {
        long startMs = clock.steadyMs();
        for (int period = 1; period <= PERIODS; period++) {
            clock.sleep(startMs + measureMs * period / PERIODS - clock.steadyMs());
            for (int id : cluster.running().keySet()) {
                LeaderLoad load = cluster.disks(id)
                        .load()
                        .orElseThrow(() -> new IOException("broker " + id + " has stopped reporting it"));
                steadyRates.add(id, load.bytes(), clock.steadyMs());
            }
            if (period == 1
                    && TrafficLevels.of(sum(steadyRates.bytesPerSecond()), now.layout())
                            .isQuiet()) {
                break;
            }
        }
        return steadyRates.bytesPerSecond();
    }

    private static long sum(Map<TopicPartition, Long> rates) {
        return rates.values().stream().mapToLong(Long::longValue).sum();
    }

    private Traffic judge(Map<TopicPartition, Long> rates, Snapshot now) {
        long total = sum(rates);
        String steady = "The steady traffic is " + PlanReport.size(total) + "/s";
        if (TrafficLevels.of(total, now.layout()).isQuiet()) {
            out.accept(steady + ". Less than " + PlanReport.size(TrafficLevels.MEAN_MIN)
                    + "/s for each broker does not count." + BY_COUNTS);
            return Traffic.withoutRates(Traffic.Kind.QUIET);
        }
        if (hidden.stream().anyMatch(rates::containsKey)) {
            sayUnknown("some of it goes to topics that you may not describe; " + ClusterAdmin.ADVICE_FOR_COMMANDS);
            return Traffic.withoutRates(Traffic.Kind.UNKNOWN);
        }
        out.accept(steady + ", written and read.");
        return new Traffic(Traffic.Kind.MEASURED, rates, /* hasTakenTime= */ true);
    }

    private void sayUnknown(String reason) {
        out.accept("Cannot measure the traffic: " + reason + "." + BY_COUNTS);
    }
}
