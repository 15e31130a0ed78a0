package io.ottla.bench.soak;

import io.ottla.bench.soak.check.Anomaly;
import io.ottla.bench.soak.check.Judgement;
import io.ottla.bench.soak.check.Trend;
import io.ottla.bench.soak.fault.FaultKind;
import io.ottla.bench.soak.history.Entry;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Began;
import io.ottla.bench.soak.history.Event.Counted;
import io.ottla.bench.soak.history.Event.Crashed;
import io.ottla.bench.soak.history.Event.Failed;
import io.ottla.bench.soak.history.Event.LeftOut;
import io.ottla.bench.soak.history.Event.Struck;
import io.ottla.bench.soak.history.Gauge;
import io.ottla.bench.soak.history.History;
import java.io.PrintStream;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** Prints what happened in a run, and its anomalies with the events that show them. */
final class Summary {
    private static final int EVENT_CHARS_MAX = 240;

    private final Judgement judgement;
    private final Map<String, Long> work = new TreeMap<>();
    private final Map<String, Long> errors = new TreeMap<>();
    private final Map<String, Long> faults = new HashMap<>();
    private final Map<String, String> leftOut = new HashMap<>();
    private final Set<Long> citedLines = new HashSet<>();
    private final Map<Long, Entry> cited = new HashMap<>();
    private Began began = new Began(0, 0, 0);
    private long originMs;

    Summary(History history, Judgement judgement) {
        this.judgement = judgement;
        judgement.findings().examples().forEach(anomaly -> citedLines.addAll(anomaly.lines()));
        history.replay(this::see);
    }

    private void see(Entry entry) {
        if (citedLines.contains(entry.line())) {
            cited.put(entry.line(), entry);
        }
        Event event = entry.event();
        if (event instanceof Began first) {
            began = first;
            originMs = first.epochMs() - entry.timeMs();
        } else if (event instanceof Counted counted) {
            work.put(counted.work(), counted.count());
        } else if (event instanceof Struck struck) {
            faults.merge(struck.fault(), 1L, Long::sum);
        } else if (event instanceof LeftOut fault) {
            leftOut.put(fault.fault(), fault.reason());
        } else if (event instanceof Failed failed) {
            errors.merge("a record's outcome is unknown: " + type(failed.error()), 1L, Long::sum);
        } else if (event instanceof Crashed crash) {
            errors.merge("a client was replaced: " + type(crash.error()), 1L, Long::sum);
        }
    }

    private static String type(String error) {
        String name = error.split(":", 2)[0];
        return name.substring(name.lastIndexOf('.') + 1);
    }

    void print(PrintStream out) {
        out.printf("%nWork%n");
        work.forEach((name, count) -> printCount(out, count, name));
        out.printf("%nFaults%n");
        for (FaultKind kind : FaultKind.values()) {
            long count = faults.getOrDefault(kind.name(), 0L);
            String reason = leftOut.getOrDefault(kind.name(), "not drawn in this time");
            printCount(out, count, count > 0 ? kind.name() : kind + ", left out: " + reason);
        }
        out.printf("%nErrors that the applications got over%n");
        errors.forEach((name, count) -> printCount(out, count, name));
        printTrends(out);
        judgement.findings().examples().forEach(anomaly -> printAnomaly(out, anomaly));
        out.printf(
                "%nSeed %d, %d s: %s%n",
                began.seed(),
                began.durationMs() / 1000,
                judgement.hasPassed()
                        ? "passed"
                        : "FAILED " + judgement.findings().counts());
    }

    private static void printCount(PrintStream out, long count, String name) {
        out.printf(Locale.ROOT, "%,13d  %s%n", count, name);
    }

    private void printTrends(PrintStream out) {
        out.printf(
                "%nMedians (of threads, peaks) of the third and the last quarter, by node; * is judged, in runs of 20 minutes or more%n");
        for (Gauge gauge : Gauge.values()) {
            out.printf("  %-22s", gauge);
            judgement.trends().stream()
                    .filter(trend -> trend.gauge() == gauge)
                    .sorted(Comparator.comparingLong(Trend::node))
                    .forEach(trend -> out.printf(
                            "  %d: %6s %6s %s",
                            trend.node(), text(trend.before()), text(trend.after()), trend.isJudged() ? "*" : " "));
            out.println();
        }
    }

    private static String text(OptionalLong value) {
        return value.isPresent() ? Long.toString(value.getAsLong()) : "-";
    }

    private void printAnomaly(PrintStream out, Anomaly anomaly) {
        out.printf("%n%s: %s%n", anomaly.kind(), anomaly.text());
        for (long line : anomaly.lines()) {
            Entry entry = cited.get(line);
            String event = entry.event().toString();
            out.printf(
                    "  line %d, %s: %s%n",
                    line,
                    Instant.ofEpochMilli(originMs + entry.timeMs()),
                    event.length() > EVENT_CHARS_MAX ? event.substring(0, EVENT_CHARS_MAX) + "..." : event);
        }
    }
}
