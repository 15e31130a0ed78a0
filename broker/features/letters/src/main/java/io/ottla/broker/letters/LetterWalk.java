package io.ottla.broker.letters;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.batch.BatchRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Visits the letters of a topic in order. A caller with a limit of time goes on later, from the position that is left. */
public record LetterWalk(ClusterLink cluster, LetterTopic topic, Position from, long durationMsMax) {
    private static final int PROBLEMS_MAX = 10;

    interface Visitor {
        /** Returns false to end the walk after this letter. */
        boolean visit(Position position, DeadLetter letter) throws IOException;
    }

    /**
     * @param next empty if the walk has reached the end
     * @param problems the first batches that could not be read
     */
    record End(Optional<Position> next, List<String> problems) {
        JsonObject addTo(JsonObject json) {
            return json.putTexts("problems", problems)
                    .put("next", next.map(Position::toString).orElse(null));
        }
    }

    /** A walk through the whole topic. */
    public LetterWalk(ClusterLink cluster, LetterTopic topic) {
        this(cluster, topic, Position.FIRST, Long.MAX_VALUE);
    }

    End run(Visitor visitor) throws IOException {
        long begunMs = cluster.clock().steadyMs();
        List<String> problems = new ArrayList<>();
        for (int partition = from.partition(); partition < topic.endOffsets().size(); partition++) {
            long firstOffset =
                    Math.max(topic.startOffsets().get(partition), partition == from.partition() ? from.offset() : 0);
            long endOffset = topic.endOffsets().get(partition);
            try (var reader = new CommittedReader(
                    cluster, topic.id(), new TopicPartition(topic.name(), partition), firstOffset)) {
                while (reader.nextOffset() < endOffset) {
                    boolean goesOn = true;
                    try {
                        Optional<BatchRecord> record = reader.next(endOffset);
                        if (record.isEmpty()) {
                            break;
                        }
                        goesOn = visitor.visit(
                                new Position(partition, record.get().offset()), new DeadLetter(record.get()));
                    } catch (CommittedReader.UnreadableException skipped) {
                        if (problems.size() < PROBLEMS_MAX) {
                            problems.add(skipped.getMessage());
                        }
                    }
                    if (!goesOn || cluster.clock().steadyMs() - begunMs >= durationMsMax) {
                        return new End(Optional.of(new Position(partition, reader.nextOffset())), problems);
                    }
                }
            }
        }
        return new End(Optional.empty(), problems);
    }
}
