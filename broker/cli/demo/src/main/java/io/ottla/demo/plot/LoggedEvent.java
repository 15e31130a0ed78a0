package io.ottla.demo.plot;

/**
 * An event that is in a topic at the end of the demo. Read for the final {@link Checks}.
 *
 * @param attempts how often a consumer has failed to process the event; 0 in the topic that the event was first sent to
 */
public record LoggedEvent(String key, String value, int attempts) {}
