package io.ottla.bench.soak.load;

import io.ottla.bench.soak.cluster.SecondSite;
import io.ottla.bench.soak.history.Event;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.TopicPartition;

/** Reads a mirror of the plain topic as if it were the source. So the checks demand the same records at the same offsets. */
final class MirrorReader implements Workload {
    private final Stage stage;
    private final SecondSite site;
    private final LongAdder offsets;
    private final Map<TopicPartition, Long> positions = new HashMap<>();

    MirrorReader(Stage stage, SecondSite site) {
        this.stage = stage;
        this.site = site;
        offsets = stage.counter("offsets read at the mirror");
        stage.lasting(Topic.PLAIN);
        stage.insist("the mirror", () -> site.mirror(Topic.PLAIN.name()));
    }

    @Override
    public void live(Life life) throws InterruptedException {
        List<TopicPartition> logs = Topic.PLAIN.partitions();
        try (Receiver receiver = new Receiver(stage, life.client(), site.clientSettings())) {
            for (int turn = 0; life.goesOnAfter(500); ) {
                // A partition that is no longer copied keeps its turn, and so shows as a lack of progress.
                if (readOn(receiver, logs.get(turn % logs.size())) && ++turn % logs.size() == 0) {
                    life.progressed();
                }
            }
        }
    }

    /** Returns false if the mirror has nothing new. */
    private boolean readOn(Receiver receiver, TopicPartition log) {
        receiver.consumer().assign(List.of(log));
        long start = receiver.consumer().beginningOffsets(List.of(log)).get(log);
        stage.note(new Event.Starts(log.toString(), start));
        long from = Math.max(start, positions.getOrDefault(log, 0L));
        long end = receiver.consumer().endOffsets(List.of(log)).get(log);
        if (end <= from) {
            return false;
        }
        receiver.read(log, "", from, end);
        positions.put(log, end);
        offsets.add(end - from);
        return true;
    }
}
