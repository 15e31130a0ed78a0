package io.ottla.bench.soak.fault;

import io.ottla.compat.accidents.StoredLog;
import java.io.IOException;
import java.nio.file.Path;

/** A segment vanishes with its indexes. */
final class LostSegment implements Fault {
    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        strike.endNode();
        StoredLog log = strike.pick(strike.logs());
        Path segment = strike.pick(Strike.segments(log));
        log.deleteSegment(log.segments().indexOf(segment));
        strike.remark("deleted " + segment);
        strike.node().launch();
        strike.last(2, 10);
    }
}
