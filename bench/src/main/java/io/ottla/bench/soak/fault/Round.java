package io.ottla.bench.soak.fault;

import io.ottla.bench.soak.cluster.Cluster;
import io.ottla.bench.soak.history.Event.Struck;
import io.ottla.bench.soak.history.Recorder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A fault, and perhaps a second one on another node while it lasts.
 *
 * @param mortal the nodes that may restart
 * @param seed the source of the faults' own choices
 */
public record Round(FaultKind kind, int node, Optional<Round> meanwhile, List<Integer> mortal, long seed) {
    /** Returns when the faults have ended. */
    public void strike(Cluster cluster, Recorder recorder) throws IOException, InterruptedException {
        recorder.note(new Struck(kind.name(), node));
        kind.fault().cause(new Strike(this, cluster, recorder));
    }

    @Override
    public String toString() {
        return kind + " of node " + node
                + meanwhile.map(second -> ", meanwhile " + second).orElse("");
    }
}
