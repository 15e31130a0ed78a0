package io.ottla.bench.compare;

import io.ottla.bench.load.LoadReport;
import io.ottla.compat.process.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Puts the same load on a broker that counts the traffic of its clients, and on a broker that does not.
 *
 * <p>The difference is smaller than the drift of a machine's speed. So the brokers take turns each second, and the result
 * is the median ratio of these pairs. Each round starts new brokers, since no two JVMs compile the code alike.
 */
final class AccountingStep implements Step {
    private static final int PAIRS = 16;
    private static final double SETTLE_SECONDS_MAX = 12;
    private static final double LEAD_IN_SECONDS = 0.15;
    private static final double TURN_SECONDS = 1;

    private final String options;

    AccountingStep(String options) {
        this.options = options;
    }

    @Override
    public Map<Measure, Double> measure(Turn turn) throws IOException, InterruptedException {
        Target without = warmBroker(turn, false);
        Target with = warmBroker(turn, true);
        List<Double> ratios = new ArrayList<>();
        List<Double> microsWith = new ArrayList<>();
        for (int pair = 0; pair < Math.max(2, PAIRS / turn.scale().divisor()); pair++) {
            // Each broker goes first in every other pair.
            boolean beginsWith = pair % 2 == 0;
            double first = cpuMicrosPerRequest(beginsWith ? with : without);
            double second = cpuMicrosPerRequest(beginsWith ? without : with);
            ratios.add(beginsWith ? first / second : second / first);
            microsWith.add(beginsWith ? first : second);
        }
        return Map.of(
                Measure.CPU_WITH_ACCOUNTING_PERCENT,
                100 * median(ratios),
                Measure.CPU_US_PER_REQUEST,
                median(microsWith));
    }

    private Target warmBroker(Turn turn, boolean counts) throws IOException, InterruptedException {
        Target broker = turn.fresh(Map.of("ottla.traffic.accounting.enable", Boolean.toString(counts)));
        Brokers.start(broker);
        double settleSeconds = Math.min(SETTLE_SECONDS_MAX, turn.scale().settleSeconds());
        Turn.run(List.of(broker), "warm", options, turn.scale().warmUpSeconds(), settleSeconds, 0);
        Turn.awaitDeletion(broker, "warm");
        return broker;
    }

    private double cpuMicrosPerRequest(Target broker) throws IOException, InterruptedException {
        LoadReport report = Turn.run(List.of(broker), "measured", options, LEAD_IN_SECONDS, 0, TURN_SECONDS);
        Turn.awaitDeletion(broker, "measured");
        return report.cpuMicrosPerRequest();
    }

    private static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }
}
