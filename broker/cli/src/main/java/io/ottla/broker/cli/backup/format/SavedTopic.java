package io.ottla.broker.cli.backup.format;

import java.util.List;

/** @param logs one for each partition, in order */
public record SavedTopic(TopicFacts facts, List<SavedLog> logs) {
    public String name() {
        return facts.name();
    }
}
