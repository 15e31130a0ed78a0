package io.ottla.registry.rest;

import io.ottla.registry.image.Change;
import io.ottla.registry.topic.TopicRecord;
import java.util.List;

/**
 * The answer to a request, and the batch that has to be committed first.
 *
 * @param records empty if the answer holds as it is. Otherwise they have to follow the image's last record at once. If
 *     the log has moved on, the request is decided again
 * @param changes what the request itself does. The records may also keep the topic in order
 */
public record Outcome(Response response, List<TopicRecord> records, List<Change> changes) {
    public Outcome(Response response, List<TopicRecord> records) {
        this(response, records, List.of());
    }
}
