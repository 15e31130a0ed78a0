package io.ottla.broker.testing.steer;

import io.ottla.broker.testing.BrokerControl;
import io.ottla.broker.testing.call.NotYetException;
import io.ottla.broker.testing.call.Patience;
import io.ottla.broker.testing.run.Member;
import io.ottla.broker.testing.run.TestedNode;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Ends and starts one broker. That takes a thread of its own, since a start may wait for those of other brokers. */
public final class SteeredBroker implements BrokerControl, AutoCloseable {
    private final Member member;
    private final Brokers brokers;
    private final ExecutorService owner = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("ottla-control").daemon(false).factory());

    SteeredBroker(Member member, Brokers brokers) {
        this.member = member;
        this.brokers = brokers;
    }

    int id() {
        return member.id();
    }

    /** @throws IllegalStateException when the broker is stopped */
    public TestedNode node() {
        return member.node()
                .orElseThrow(() -> new IllegalStateException("broker " + id() + " is stopped; restore it first"));
    }

    @Override
    public void kill() {
        await("the end", owner.submit(() -> {
            if (member.node().isPresent()) {
                member.checkRestartable();
                node().kill();
                member.suspend();
            }
            return null;
        }));
    }

    @Override
    public void isolate() {
        await("the isolation", owner.submit(() -> node().isolate()));
    }

    @Override
    public void restore() {
        awaitReturn(beginReturn());
    }

    Future<?> beginReturn() {
        return owner.submit(() -> member.node().ifPresentOrElse(TestedNode::reconnect, member::start));
    }

    void awaitReturn(Future<?> begun) {
        await("the start", begun);
        new Patience("the return of broker " + id()).until(() -> {
            for (TestedNode witness : brokers.nodes()) {
                checkInSync(witness.image(), node().id());
            }
        });
    }

    private static void checkInSync(ClusterImage image, int nodeId) throws NotYetException {
        NotYetException.unless(image.nodes().isActive(nodeId), "it is still fenced");
        for (TopicImage topic : image.topics().all()) {
            for (PartitionRegistration partition : topic.partitions().values()) {
                if (partition.hasLeader()
                        && partition.replicas().contains(nodeId)
                        && !partition.isr().contains(nodeId)) {
                    throw new NotYetException("a replica of " + topic.name() + " is not in sync");
                }
            }
        }
    }

    private void await(String event, Future<?> work) {
        new Patience(event + " of broker " + id())
                .until(
                        () -> Patience.result(
                                work,
                                Patience.USUAL,
                                "it is still starting or stopping. A start needs most of the nodes, and reset starts all together"));
    }

    /** Gives up a start that still waits. */
    @Override
    public void close() {
        owner.shutdownNow();
        owner.close();
    }
}
