package io.ottla.broker.observe.status.print;

import io.ottla.broker.observe.status.ClusterState;
import io.ottla.broker.observe.status.Words;
import io.ottla.broker.observe.status.sign.Work;
import io.ottla.storage.job.JobKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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
        return IntStream.range(0, texts.size())
                .mapToObj(i -> "  %-14s%s".formatted(i == 0 ? "Work" : "", texts.get(i)))
                .toList();
    }
}
