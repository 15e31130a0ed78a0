package io.ottla.bench.soak.load;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Reads the writers' topics in a group with the protocol {@code classic} or {@code consumer}, and commits each poll. */
final class GroupReader implements Follower {
    private final Stage stage;
    private final String protocol;
    private final LongAdder commits;

    GroupReader(Stage stage, String protocol) {
        this.stage = stage;
        this.protocol = protocol;
        sources().forEach(stage::lasting);
        commits = stage.counter("commits of the " + protocol + " group");
    }

    @Override
    public void live(Life life) throws InterruptedException {
        try (Receiver member = Receiver.member(stage, life, protocol, protocol, sources())) {
            while (life.goesOnAfter(1_000)) {
                Map<TopicPartition, OffsetAndMetadata> next = member.poll().nextOffsets();
                if (!next.isEmpty()) {
                    member.commit(next);
                    commits.increment();
                    life.progressed();
                }
            }
        }
    }

    @Override
    public List<Topic> sources() {
        return List.of(Topic.PLAIN, Topic.TIERED);
    }

    @Override
    public Map<TopicPartition, Long> offsets() throws ExecutionException, InterruptedException {
        return Follower.numbers(
                stage.admin()
                        .listConsumerGroupOffsets(protocol)
                        .partitionsToOffsetAndMetadata()
                        .get(),
                OffsetAndMetadata::offset);
    }
}
