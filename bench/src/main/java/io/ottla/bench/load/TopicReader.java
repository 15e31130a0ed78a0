package io.ottla.bench.load;

import io.ottla.wire.api.ApiKey;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads a topic once from its start, from all nodes at once, and checks that no offset is missing. For one thread at a time. */
public final class TopicReader implements Closeable {
    private static final long TICK_MS = 100;

    private final Endpoints endpoints;
    private final BrokerClient.Topic topic;
    private final Selector selector;
    private final List<NodeReader> readers = new ArrayList<>();
    private long bytes;

    /** Connects, and reads nothing yet. */
    public TopicReader(Endpoints endpoints, BrokerClient.Topic topic) throws IOException {
        this.endpoints = endpoints;
        this.topic = topic;
        selector = Selector.open();
        for (int node = 0; node < endpoints.nodes().size(); node++) {
            Caller caller = new Caller(endpoints.connect(node), selector, ApiKey.FETCH, NodeReader.VERSION);
            caller.expect(endpoints.ledBy(node, topic).length * NodeReader.PARTITION_BYTES_MAX);
            readers.add(new NodeReader(topic, caller, batch -> bytes += batch.sizeInBytes()));
        }
    }

    /** Reads until it has met the end of each partition, and returns the size of all batches. */
    public long catchUp(Duration patience) throws IOException {
        long deadlineNanos = System.nanoTime() + patience.toNanos();
        for (int node = 0; node < readers.size(); node++) {
            readers.get(node).start(endpoints.ledBy(node, topic));
        }
        while (!readers.stream().allMatch(NodeReader::hasCaughtUp)) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IllegalStateException("the reader of %s is still behind after %d s and %d bytes"
                        .formatted(topic.name(), patience.toSeconds(), bytes));
            }
            selector.select(key -> ((Caller) key.attachment()).serve(), TICK_MS);
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        Caller.closeAll(selector);
    }
}
