package io.ottla.broker.control.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.DiskCall;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests what counts as a disk that hangs. */
class StallWatchTest {
    private static final Path FILE = Path.of("/data/orders-0/0.log");

    private final List<Runnable> queued = new ArrayList<>();
    private final StallWatch.Work writes = new StallWatch.Work(StallWatch.Kind.RECORDS, queued::add);
    private List<DiskCall> calls = List.of(new DiskCall(FILE, 1, 1));
    private final StallWatch watch = new StallWatch(() -> calls, List.of(writes));
    private long nowMs;

    private Optional<StallWatch.Stall> check() {
        nowMs += 500;
        return watch.check(nowMs);
    }

    @Test
    void aCallThatHoldsUpWorkIsAStallUntilItReturns() {
        while (nowMs < 5_500) {
            assertThat(check()).isEmpty();
        }
        assertThat(check()).contains(new StallWatch.Stall(List.of(FILE), Set.of(writes.kind())));
        assertThat(queued).hasSize(1);

        calls = List.of();
        assertThat(check()).isEmpty();
    }

    @Test
    void aLongFlushThatHoldsUpNothingIsNoStall() {
        while (nowMs < 60_000) {
            assertThat(check()).isEmpty();
            queued.forEach(Runnable::run);
            queued.clear();
        }
    }

    @Test
    void workThatIsBusyWithManyCallsIsNoStall() {
        while (nowMs < 60_000) {
            calls = List.of(new DiskCall(FILE, 1, nowMs / 4_000));
            assertThat(check()).isEmpty();
        }
    }

    @Test
    void shortCallsCauseNoProbes() {
        while (nowMs < 5_000) {
            calls = List.of(new DiskCall(FILE, 1, nowMs));
            assertThat(check()).isEmpty();
        }
        assertThat(queued).isEmpty();
    }
}
