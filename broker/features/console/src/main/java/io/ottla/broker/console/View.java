package io.ottla.broker.console;

import java.util.List;

/**
 * The state of the cluster, as all viewers of the console see it. {@link Watch} makes a new view about every second. A
 * page is rendered for the first viewer who asks, and kept for later viewers. Any thread may use a view.
 */
final class View {
    private final Snapshot snapshot;
    private final List<Traffic.Point> traffic;
    private final List<Traffic.Errors> errors;
    private final String problem;
    private final SharedAnswers pages = SharedAnswers.unexpiring();
    private final SharedAnswers snapshotPages;

    /** @param problem the reason why the snapshot is outdated; empty if it is current */
    View(Snapshot snapshot, List<Traffic.Point> traffic, List<Traffic.Errors> errors, String problem) {
        this(snapshot, traffic, errors, problem, SharedAnswers.unexpiring());
    }

    private View(
            Snapshot snapshot,
            List<Traffic.Point> traffic,
            List<Traffic.Errors> errors,
            String problem,
            SharedAnswers snapshotPages) {
        this.snapshot = snapshot;
        this.traffic = traffic;
        this.errors = errors;
        this.problem = problem;
        this.snapshotPages = snapshotPages;
    }

    /** A later view. If the snapshot is still the same, keeps the pages about the snapshot. */
    View next(Snapshot newSnapshot, List<Traffic.Point> newTraffic, List<Traffic.Errors> newErrors, String newProblem) {
        SharedAnswers kept = newSnapshot == snapshot ? snapshotPages : SharedAnswers.unexpiring();
        return new View(newSnapshot, newTraffic, newErrors, newProblem, kept);
    }

    Snapshot snapshot() {
        return snapshot;
    }

    List<Traffic.Point> traffic() {
        return traffic;
    }

    List<Traffic.Errors> errors() {
        return errors;
    }

    String problem() {
        return problem;
    }

    /** The pages that also show traffic, errors or the problem. They are kept for this view only. */
    SharedAnswers pages() {
        return pages;
    }

    /** The pages that show only the snapshot. Later views of the same snapshot keep them. */
    SharedAnswers snapshotPages() {
        return snapshotPages;
    }
}
