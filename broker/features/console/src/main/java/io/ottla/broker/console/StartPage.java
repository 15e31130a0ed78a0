package io.ottla.broker.console;

import io.ottla.broker.console.share.Copies;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.survey.Survey;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Renders the start page of one user. Any thread may call this class. */
final class StartPage {
    /**
     * The rules read all partitions, and an open page is rendered each second. So their conditions are kept for a
     * millisecond for each so many partitions: 10 s with 500,000.
     */
    private static final int PARTITIONS_JUDGED_PER_MS = 50;

    private final ClusterClient.Home home;
    private final Findings.Source findings;
    private final Predicate<String> mayRead;
    private final LongSupplier clockMs;
    private final Checkups checkups;
    private final AtomicReference<Judged> judged = new AtomicReference<>();

    private record Judged(List<Condition> conditions, long fromMs, long untilMs) {}

    /**
     * @param mayRead tells if the user may read a topic
     * @param lacksRoom tells if the user's {@linkplain Copies copy} had no room for all groups
     */
    StartPage(
            ClusterClient.Home home,
            Findings.Source findings,
            Predicate<String> mayRead,
            BooleanSupplier lacksRoom,
            Executor threads,
            LongSupplier clockMs) {
        this.home = home;
        this.findings = findings;
        this.mayRead = mayRead;
        this.clockMs = clockMs;
        this.checkups = new Checkups(known -> survey(known, lacksRoom.getAsBoolean()), threads, clockMs);
    }

    /** A survey takes nearly as much memory for the groups as the copy does. */
    private ClusterState survey(Snapshot known, boolean lacksRoom) throws IOException, InterruptedException {
        return Checkups.survey(home, known, lacksRoom ? Survey.Purpose.STATUS_WITHOUT_GROUPS : Survey.Purpose.STATUS);
    }

    /** A disk that hangs also holds up the watch. The page then tells of the disk, beside the last view. */
    byte[] render(View view, String address) throws Exception {
        String key = findings.isDiskHanging().getAsBoolean() ? "hanging " + address : address;
        return view.pages().get(key, () -> {
            Findings own = findings.shownTo(view.snapshot().viewer(mayRead));
            return Pages.now(view, conditions(view, own), own, home);
        });
    }

    private List<Condition> conditions(View view, Findings own) throws InterruptedException {
        if (own.isDiskHanging()) {
            return Condition.blind("A disk of this broker hangs: the broker's log names it");
        }
        if (!view.problem().isEmpty()) {
            return Condition.blind(view.problem());
        }
        try {
            return judge(view.snapshot(), own);
        } catch (IOException e) {
            return Condition.blind(Watch.NO_ANSWER + e.getMessage());
        }
    }

    private List<Condition> judge(Snapshot snapshot, Findings own) throws IOException, InterruptedException {
        Judged last = judged.get();
        long nowMs = clockMs.getAsLong();
        if (last != null && nowMs >= last.fromMs() && nowMs < last.untilMs()) {
            return last.conditions();
        }
        List<Condition> conditions = Condition.of(checkups.state(snapshot), snapshot, own, home.brokerId());
        long endMs = clockMs.getAsLong();
        judged.set(new Judged(conditions, endMs, endMs + snapshot.partitionCount() / PARTITIONS_JUDGED_PER_MS));
        return conditions;
    }

    /** Called after a change, which the user wants to see at once, and to free the survey's memory. */
    void forget() {
        checkups.forget();
        judged.set(null);
    }
}
