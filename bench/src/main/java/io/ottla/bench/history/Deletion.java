package io.ottla.bench.history;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A topic is deleted. The work ends when its folders are gone. */
public final class Deletion implements Chore {
    private final ThreeNodes nodes;
    private final OldTopic topic;

    public Deletion(ThreeNodes nodes, OldTopic topic) throws IOException, InterruptedException {
        this.nodes = nodes;
        this.topic = topic;
        if (topic.bytes() == 0) {
            throw new IllegalStateException(topic.name() + " has no records to delete");
        }
        topic.evict();
    }

    @Override
    public long coldBytes() {
        return 0;
    }

    @Override
    public Duration run() throws InterruptedException {
        ThreeNodes.answer(
                "the deletion",
                nodes.admin().deleteTopics(List.of(topic.name())).all());
        return nodes.await("the deletion", () -> topic.folderCount() == 0);
    }
}
