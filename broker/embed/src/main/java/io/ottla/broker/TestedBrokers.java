package io.ottla.broker;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.testing.bed.FixedMember;
import io.ottla.broker.testing.bed.Testbed;
import io.ottla.broker.testing.run.TestedNode;
import java.util.List;
import java.util.function.Consumer;

/** Makes an {@link Ottla} of a broker that tests control. Internal: it is public only for the package of clusters. */
public final class TestedBrokers {
    private TestedBrokers() {}

    /** One run of a cluster's broker. */
    public static Ottla of(TestedNode node, Testbed testbed) {
        return new Ottla(node.insides()::running, testbed.endpointOf(node.settings()), node::close);
    }

    /** Starts a broker with {@code ottla.test.listener}. */
    static Ottla startAlone(NodeConfig settings, Consumer<Throwable> onFatal) {
        Testbed testbed = new Testbed();
        FixedMember member = new FixedMember(testbed, settings, onFatal);
        try {
            member.start();
        } catch (RuntimeException | Error e) {
            testbed.close();
            throw e;
        }
        testbed.open(List.of(member));
        return new Ottla(member::latest, testbed.endpointOf(settings), () -> {
            testbed.close();
            member.suspend();
        });
    }
}
