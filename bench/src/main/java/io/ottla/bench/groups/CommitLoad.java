package io.ottla.bench.groups;

import io.ottla.compat.process.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/** The offset commits of {@link Groups} alone, for a comparison that has its own rounds. */
public final class CommitLoad {
    private CommitLoad() {}

    /** Measures a running broker once. */
    public static SteadyRate.Cost measure(Target target, Duration warmUp, Duration measured)
            throws IOException, InterruptedException {
        InetSocketAddress address = new InetSocketAddress(
                target.settings().host(), target.settings().port());
        OneTurn.prepare(address, List.of(OneTurn.COMMITTED));
        return new SteadyRate(address, target.pid(), OneTurn.COMMITS_PER_SECOND, warmUp.toMillis(), measured.toMillis())
                .measureOnce(Commits.over(OneTurn.CONNECTIONS, OneTurn.COMMITTED));
    }
}
