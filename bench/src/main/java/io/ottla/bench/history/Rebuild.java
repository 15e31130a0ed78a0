package io.ottla.bench.history;

import io.ottla.broker.node.TemporaryFolders;
import java.io.IOException;
import java.time.Duration;

/** A node starts without its logs of a topic. The time counts from the first copied bytes, so it leaves out Kafka's slower start. */
public final class Rebuild implements Chore {
    private static final int NODE = 3;

    private final ThreeNodes nodes;
    private final OldTopic topic;
    private final long bytes;

    public Rebuild(ThreeNodes nodes, OldTopic topic) throws IOException, InterruptedException {
        this.nodes = nodes;
        this.topic = topic;
        bytes = topic.bytes();
        nodes.node(NODE).stop();
        nodes.await(
                "the node to leave the ISRs",
                () -> nodes.holdsForAll(info ->
                        info.replicas().size() == 1 || info.isr().stream().noneMatch(node -> node.id() == NODE)));
        TemporaryFolders.delete(topic.folders(NODE));
        topic.evict();
    }

    @Override
    public long coldBytes() {
        return bytes;
    }

    @Override
    public Duration run() throws IOException, InterruptedException {
        nodes.node(NODE).launch();
        nodes.await("the copy to begin", () -> copiedBytes() > 0);
        Duration time = nodes.await(
                "the node to be in sync",
                () -> copiedBytes() >= bytes
                        && nodes.holdsForAll(
                                info -> info.isr().size() == info.replicas().size()));
        topic.checkWhole(copiedBytes(), bytes);
        return time;
    }

    private long copiedBytes() throws IOException {
        if (!nodes.node(NODE).isRunning()) {
            throw new IllegalStateException("node " + NODE + " has ended by itself");
        }
        return topic.bytesOn(partition -> NODE);
    }
}
