package io.ottla.demo.plot;

import java.util.List;
import java.util.stream.Stream;

/**
 * The names of topics and groups.
 *
 * @param prefix begins each name, so that several demos can share a broker
 */
public record Names(String prefix) {
    public String events() {
        return prefix + "match-events";
    }

    /** The topic of failed events that will be tried again. */
    public String retries() {
        return prefix + "match-events-retry";
    }

    /** The topic of failed events that will not be tried again. */
    public String deadLetters() {
        return prefix + "match-events-dead-letters";
    }

    public List<String> topics() {
        return List.of(events(), retries(), deadLetters());
    }

    public String group(Audience audience) {
        return prefix + audience.label();
    }

    /** The group that reads the retry topic. */
    public String retryGroup() {
        return prefix + "notifications-retry";
    }

    public List<String> groups() {
        return Stream.concat(Stream.of(Audience.values()).map(this::group), Stream.of(retryGroup()))
                .toList();
    }
}
