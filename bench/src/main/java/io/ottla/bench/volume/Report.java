package io.ottla.bench.volume;

import io.ottla.compat.process.TargetKind;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Prints a row of a table for each figure as soon as it is known, and remembers the missed goals. */
final class Report {
    static final String HEAD = "| broker | case | figure | measured | goal | |\n|---|---|---|---|---|---|";

    enum Unit {
        COUNT("%.0f", 1),
        BYTES("%.2f MB", 1e6),
        MILLISECONDS("%.2f s", 1e3);

        private final String format;
        private final double divisor;

        Unit(String format, double divisor) {
            this.format = format;
            this.divisor = divisor;
        }

        String show(long value) {
            return String.format(Locale.ROOT, format, value / divisor);
        }
    }

    private final String broker;
    private final PrintStream out;
    private final List<String> missed = new ArrayList<>();
    private String subject = "setup";

    Report(TargetKind kind, PrintStream out) {
        this.broker = kind == TargetKind.OTTLA ? "Ottla" : "Kafka";
        this.out = out;
    }

    void begin(String nameOfCase) {
        subject = nameOfCase;
    }

    /** Adds a figure that has no goal. */
    void note(String figure, Unit unit, long value) {
        print(figure, unit.show(value), "", "");
    }

    void atMost(String figure, Unit unit, long value, long limit) {
        judge(figure, unit.show(value), (limit > 0 ? "at most " : "") + unit.show(limit), value <= limit);
    }

    /** Adds the time until an event, whose only goal is to happen. */
    void happens(String event, Optional<Duration> time) {
        judge(
                event,
                time.map(after -> "after " + Unit.MILLISECONDS.show(after.toMillis()))
                        .orElse("no"),
                "yes",
                time.isPresent());
    }

    void failed(Throwable failure) {
        judge("ran to its end", failure.toString().lines().findFirst().orElseThrow(), "yes", false);
    }

    List<String> missed() {
        return List.copyOf(missed);
    }

    private void judge(String figure, String measured, String goal, boolean isMet) {
        print(figure, measured, goal, isMet ? "met" : "MISSED");
        if (!isMet) {
            missed.add(subject + ", " + figure + ": " + measured);
        }
    }

    private void print(String figure, String measured, String goal, String verdict) {
        out.println("| " + String.join(" | ", broker, subject, figure, measured, goal, verdict) + " |");
    }
}
