package io.ottla.bench.compare;

import io.ottla.bench.load.Producers;
import java.io.IOException;
import java.util.List;

/** The cases of a {@link HistoryCluster}. One cluster serves all of them, so its old topics and its warm-up are paid once. */
enum HistoryCases {
    TLS("TLS"),
    PLAIN("plain");

    private static final Row P99 = Row.of(Measure.P99_MS);
    private static final Row TIME = Row.of(Measure.WORK_S);
    private static final Row TIME_BESIDE = Row.of(Measure.WORK_S, 1.5);
    private static final Row TIME_ALONE = Row.of(Measure.WORK_S, 1);
    private static final Row WITH_START = Row.of(Measure.WITH_START_S);
    private static final Row COMPILERS = Row.of(Measure.COMPILER_CORES);
    private static final String ALONE = "fresh records alone";
    private static final String FULL_BATCHES = "most in full batches";

    private final String title;

    HistoryCases(String title) {
        this.title = title;
    }

    /** The rates come before the Java clients start. The rebuilds come last, since they leave a node with cold code. */
    Family family() {
        List<List<Case>> stages = List.of(
                List.of(most(FULL_BATCHES, Producers.FULL_BATCHES)),
                List.of(most("most with keys", Producers.FIFTY_WITH_KEYS)),
                List.of(of(
                        "backlog",
                        new BacklogStep(this, caseName(FULL_BATCHES)),
                        TIME,
                        Row.of(Measure.MB_PER_S),
                        Row.of(Measure.KEPT_PERCENT),
                        P99)),
                List.of(
                        of(ALONE, ChoreStep.alone(this), P99, COMPILERS),
                        only("replay", ChoreStep.Job.REPLAY, TIME_ALONE),
                        beside("replay", ChoreStep.Job.REPLAY, P99, TIME_BESIDE),
                        beside("move", ChoreStep.Job.MOVE, P99, TIME),
                        beside("compaction", ChoreStep.Job.COMPACTION, P99, TIME),
                        beside("deletion", ChoreStep.Job.DELETION, P99, TIME)),
                List.of(
                        only("rebuild", ChoreStep.Job.REBUILD, TIME_ALONE, WITH_START),
                        beside(
                                "rebuild",
                                ChoreStep.Job.REBUILD,
                                Row.of(Measure.P99_MS, 1 / 10.0),
                                TIME_BESIDE,
                                WITH_START)));
        return new Family(
                "Three nodes with history on their disks, " + title, 3, stages, Family.Order.ALONE, Cores.REAL);
    }

    HistoryCluster cluster(Turn turn) throws IOException, InterruptedException {
        return turn.kept(
                HistoryCluster.class, parent -> new HistoryCluster(turn, parent, this == TLS), HistoryCluster::start);
    }

    private Case most(String name, Producers producers) {
        return of(
                name,
                RateSteps.highest(caseName(name), turn -> cluster(turn).rates(), producers),
                CaseTable.carried(CaseTable.HIGHEST_RATE));
    }

    private Case only(String name, ChoreStep.Job job, Row... rows) {
        return of(name + " alone", new ChoreStep(this, job, false), rows);
    }

    private Case beside(String name, ChoreStep.Job job, Row... rows) {
        return of(name + " beside fresh records", new ChoreStep(this, job, true), rows)
                .grownFrom(caseName(ALONE));
    }

    private Case of(String name, Step step, Row... rows) {
        return new Case(caseName(name), Case.When.BY_NAME, step, List.of(rows));
    }

    private String caseName(String name) {
        return "history, " + title + ", " + name;
    }
}
