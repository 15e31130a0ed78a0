package io.ottla.bench.soak.fault;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A node's clock jumps by far more than the retention of the topics, and later back. */
final class WrongClock implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        Duration ahead = strike.pick(List.of(Duration.ofMinutes(-30), Duration.ofHours(1), Duration.ofDays(100)));
        strike.remark("the clock is ahead by " + ahead);
        strike.node().setClock(ahead);
        strike.last(8, 20);
        strike.node().setClock(Duration.ZERO);
    }
}
