package io.ottla.broker.testing.bed;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.node.RunningBroker;
import io.ottla.broker.testing.run.Member;
import io.ottla.broker.testing.run.TestedNode;
import java.util.Optional;
import java.util.function.Consumer;

/** A broker that has the same settings at each start. */
public final class FixedMember implements Member {
    private final Testbed testbed;
    private final NodeConfig settings;
    private final Consumer<Throwable> onFatal;
    private volatile TestedNode latest;
    private volatile boolean isRunning;

    public FixedMember(Testbed testbed, NodeConfig settings, Consumer<Throwable> onFatal) {
        this.testbed = testbed;
        this.settings = settings;
        this.onFatal = onFatal;
    }

    @Override
    public int id() {
        return settings.node().nodeId();
    }

    @Override
    public Optional<TestedNode> node() {
        return isRunning ? Optional.of(latest) : Optional.empty();
    }

    /** The present run, or else the last one. */
    public RunningBroker latest() {
        return latest.insides().running();
    }

    @Override
    public void start() {
        latest = testbed.start(settings, onFatal);
        isRunning = true;
    }

    @Override
    public void checkRestartable() {
        if (settings.storage().deleteOnClose()
                || settings.network().listeners().stream().anyMatch(listener -> listener.port() == 0)) {
            throw new IllegalStateException(
                    "broker " + id()
                            + " could not return with its address and data; give it a fixed port and a folder, or use OttlaCluster");
        }
    }

    @Override
    public void suspend() {
        node().ifPresent(TestedNode::close);
        isRunning = false;
    }
}
