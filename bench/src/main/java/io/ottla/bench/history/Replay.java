package io.ottla.bench.history;

import io.ottla.bench.load.Endpoints;
import io.ottla.bench.load.TopicReader;
import java.io.IOException;
import java.time.Duration;

/** One consumer reads a whole topic, as fast as it can. */
public final class Replay implements Chore {
    private final ThreeNodes nodes;
    private final OldTopic topic;
    private final long bytes;
    private final TopicReader reader;

    public Replay(ThreeNodes nodes, OldTopic topic, Endpoints endpoints) throws IOException, InterruptedException {
        this.nodes = nodes;
        this.topic = topic;
        bytes = topic.bytes();
        topic.evict();
        reader = new TopicReader(endpoints, topic.topic());
    }

    @Override
    public long coldBytes() {
        return bytes;
    }

    @Override
    public Duration run() throws IOException {
        long startNanos = System.nanoTime();
        topic.checkWhole(reader.catchUp(nodes.patience().limit()), bytes);
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
