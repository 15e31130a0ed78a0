package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event.Began;
import io.ottla.bench.soak.history.Event.Sampled;
import io.ottla.bench.soak.history.Gauge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** No gauge grows in the second half of a run. */
final class GrowthCheck implements Check {
    /** Logs and producers expire after five minutes, so a shorter run is still filling up in its second half. */
    static final Duration SHORTEST_RUN = Duration.ofMinutes(20);

    private static final int FEWEST_SAMPLES = 3;

    private record Series(long node, Gauge gauge, boolean isJudged) {}

    private record Sample(long value, long sinceBeginMs, long line) {}

    private final Findings findings;
    private final Map<Series, List<Sample>> samples = new LinkedHashMap<>();
    private final List<Trend> trends = new ArrayList<>();
    private long beganLine;
    private long beganMs;
    private long durationMs;

    GrowthCheck(Findings findings) {
        this.findings = findings;
    }

    @Override
    public void see(Entry entry) {
        if (entry.event() instanceof Began began) {
            beganLine = entry.line();
            beganMs = entry.timeMs();
            durationMs = began.durationMs();
        } else if (entry.event() instanceof Sampled one) {
            samples.computeIfAbsent(new Series(one.node(), one.gauge(), one.isJudged()), unused -> new ArrayList<>())
                    .add(new Sample(one.value(), entry.timeMs() - beganMs, entry.line()));
        }
    }

    @Override
    public void finish() {
        samples.forEach(this::judge);
        boolean hasSteadyNode = samples.keySet().stream()
                .anyMatch(series -> series.isJudged() && series.gauge().isOfProcess());
        if (isLongEnough() && !hasSteadyNode) {
            findings.add(Anomaly.Kind.NO_WORK, "the node without restarts has no samples", beganLine);
        }
    }

    private boolean isLongEnough() {
        return durationMs >= SHORTEST_RUN.toMillis();
    }

    private void judge(Series series, List<Sample> all) {
        List<Sample> third = sorted(all, durationMs / 2, durationMs * 3 / 4);
        List<Sample> last = sorted(all, durationMs * 3 / 4, Long.MAX_VALUE);
        boolean isJudged = series.isJudged() && isLongEnough();
        Optional<Sample> before = judgedSample(series.gauge(), third);
        Optional<Sample> after = judgedSample(series.gauge(), last);
        Trend trend = new Trend(series.node(), series.gauge(), valueOf(before), valueOf(after), isJudged);
        trends.add(trend);
        String name = series.gauge() + " of node " + series.node();
        if (isJudged && Math.min(third.size(), last.size()) < FEWEST_SAMPLES) {
            findings.add(
                    Anomaly.Kind.NO_WORK,
                    name + " has too few samples",
                    all.getLast().line());
        } else if (isJudged && all.stream().allMatch(sample -> sample.value() == 0)) {
            findings.add(
                    Anomaly.Kind.NO_WORK, name + " is always 0", all.getLast().line());
        } else if (isJudged && trend.grows()) {
            Sample from = before.orElseThrow();
            Sample to = after.orElseThrow();
            String text = name + " grows from " + from.value() + " to " + to.value();
            findings.add(Anomaly.Kind.GROWTH, text, from.line(), to.line());
        }
    }

    private static List<Sample> sorted(List<Sample> all, long fromMs, long toMs) {
        return all.stream()
                .filter(sample -> sample.sinceBeginMs() >= fromMs && sample.sinceBeginMs() < toMs)
                .sorted(Comparator.comparingLong(Sample::value))
                .toList();
    }

    /** The median leaves out the peaks that faults cause. */
    private static Optional<Sample> judgedSample(Gauge gauge, List<Sample> sorted) {
        if (sorted.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(gauge.isJudgedAtItsPeak() ? sorted.getLast() : sorted.get(sorted.size() / 2));
    }

    private static OptionalLong valueOf(Optional<Sample> sample) {
        return sample.stream().mapToLong(Sample::value).findAny();
    }

    List<Trend> trends() {
        return List.copyOf(trends);
    }
}
