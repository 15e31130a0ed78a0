package io.ottla.registry.topic;

import java.util.Optional;

/**
 * A record to append, as texts that are written in UTF-8.
 *
 * @param value empty for a tombstone
 */
public record TopicRecord(String key, Optional<String> value) {}
