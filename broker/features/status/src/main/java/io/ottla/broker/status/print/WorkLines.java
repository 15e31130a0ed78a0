package io.ottla.broker.status.print;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Work;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.text.Words;
import io.ottla.storage.job.JobKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Words the background work of all brokers, for the overview. */
final class WorkLines {
    private static final int LINES_MAX = 12;

    private WorkLines() {}

    private record Row(int brokerId, Work work) {
        boolean isRoutine() {
            return work.is(JobKind.SCRUB) || work.is(JobKind.COMPACTION);
        }

        String text() {
            String progress = work.totalBytes() == 0
                    ? ""
                    : ", " + (int) (100.0 * work.doneBytes() / work.totalBytes()) + " % of "
                            + Words.size(work.totalBytes());
            return "broker " + brokerId + ": " + work.kind() + " of " + Words.firstOf(work.partition(), work.logs())
                    + progress + (work.runs() ? "" : ", waits for " + work.waitsFor());
        }
    }

    private record Pace(int brokerId, String logDir, long bytesPerSecond) {
        String text(int logDirs) {
            return "broker " + brokerId + ": work in " + Words.firstOf(Words.name(logDir), logDirs) + " is slowed to "
                    + Words.size(bytesPerSecond) + "/s, so that producers wait less";
        }
    }

    /** Returns no line for an idle cluster. */
    static List<String> of(ClusterState state) {
        List<Row> rows = state.brokers().stream()
                .flatMap(broker -> broker.work().stream().map(work -> new Row(broker.id(), work)))
                .sorted(Comparator.comparing(Row::isRoutine))
                .toList();
        List<String> texts =
                new ArrayList<>(rows.stream().limit(LINES_MAX).map(Row::text).toList());
        if (rows.size() > LINES_MAX) {
            texts.add("and " + (rows.size() - LINES_MAX) + " more, which --json lists");
        }
        paceOf(state).ifPresent(texts::add);
        return IntStream.range(0, texts.size())
                .mapToObj(i -> "  %-14s%s".formatted(i == 0 ? "Work" : "", texts.get(i)))
                .toList();
    }

    /** Names the log directory with the lowest limit, and counts the others whose pace holds work back. */
    private static Optional<String> paceOf(ClusterState state) {
        List<Pace> paces = state.brokers().stream()
                .flatMap(broker -> broker.signs().stream()
                        .filter(sign -> sign.type() == Sign.Type.WORK_PACED)
                        .map(sign -> new Pace(broker.id(), sign.detail(), sign.amount())))
                .toList();
        return paces.stream()
                .min(Comparator.comparingLong(Pace::bytesPerSecond))
                .map(pace -> pace.text(paces.size()));
    }
}
