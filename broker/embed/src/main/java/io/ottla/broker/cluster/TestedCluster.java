package io.ottla.broker.cluster;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.testing.bed.FixedMember;
import io.ottla.broker.testing.bed.Testbed;
import java.util.List;
import java.util.function.Consumer;

/** Internal: the nodes of {@code ottla cluster --test}. They share one process, so that one listener controls all. */
public final class TestedCluster implements AutoCloseable {
    private final Testbed testbed = new Testbed();
    private final List<FixedMember> members;

    /** Starts the nodes, and returns when all serve clients. After a failure, nothing is left running. */
    public TestedCluster(List<NodeConfig> nodes, Consumer<Throwable> onFatal) {
        members = nodes.stream()
                .map(settings -> new FixedMember(testbed, settings, onFatal))
                .toList();
        try {
            MembersAtOnce.run(members, FixedMember::start);
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
        testbed.open(members);
    }

    @Override
    public void close() {
        testbed.close();
        MembersAtOnce.run(members, FixedMember::suspend);
    }
}
