package io.ottla.bench.soak.load;

import io.ottla.bench.soak.history.Event;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Consumes, transforms and produces, with the group's offsets in the transaction. It aborts some, and goes back. */
final class Copier implements Follower {
    private static final String GROUP = "copiers";

    private final Stage stage;
    private final Topic copies;
    private final LongAdder commits;

    Copier(Stage stage) {
        this.stage = stage;
        copies = stage.copyOf(Topic.PLAIN, "copied");
        commits = stage.counter("transactions with offsets");
    }

    @Override
    public void live(Life life) throws InterruptedException {
        // Members with both protocols make the group change its kind.
        String protocol = life.pick(List.of("classic", "consumer"));
        try (Sender sender = Sender.transactional(stage, life);
                Receiver member = Receiver.member(stage, life, GROUP, protocol, sources())) {
            while (life.goesOnAfter(1_500)) {
                ConsumerRecords<Long, byte[]> records = member.poll();
                if (!records.nextOffsets().isEmpty()) {
                    copy(records, sender, member, life);
                }
            }
        }
    }

    private void copy(ConsumerRecords<Long, byte[]> records, Sender sender, Receiver member, Life life) {
        sender.begin();
        for (ConsumerRecord<Long, byte[]> record : records) {
            var unused =
                    sender.send(copies.partitions().get(record.partition()), Event.NONE, false, Payloads.id(record));
        }
        sender.producer()
                .sendOffsetsToTransaction(
                        records.nextOffsets(), member.consumer().groupMetadata());
        if (life.oneIn(6)) {
            sender.end(false);
            member.resume(member.consumer().assignment());
        } else {
            sender.end(true);
            member.noteStored(records.nextOffsets());
            commits.increment();
            life.progressed();
        }
    }

    @Override
    public List<Topic> sources() {
        return List.of(Topic.PLAIN);
    }

    @Override
    public Map<TopicPartition, Long> offsets() throws ExecutionException, InterruptedException {
        return Follower.numbers(
                stage.admin()
                        .listConsumerGroupOffsets(GROUP)
                        .partitionsToOffsetAndMetadata()
                        .get(),
                OffsetAndMetadata::offset);
    }
}
