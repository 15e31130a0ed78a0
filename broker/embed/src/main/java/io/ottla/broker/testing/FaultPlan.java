package io.ottla.broker.testing;

import io.ottla.wire.api.ErrorCode;
import java.time.Duration;

/**
 * Chooses requests, and then gives them a fault. Immutable: each choice returns a new plan.
 *
 * <p>Fetch and Metadata are chosen by their answers. So a fault also hits a fetch that already waits for records.
 */
public interface FaultPlan {
    /**
     * Chooses the requests about a topic. An error then leaves their other topics alone.
     *
     * @throws IllegalArgumentException when the API cannot be chosen by topic
     */
    FaultPlan topic(String name);

    /**
     * Chooses the requests of a group.
     *
     * @throws IllegalArgumentException when the API cannot be chosen by group
     */
    FaultPlan group(String id);

    /** Chooses the requests of the clients with this {@code client.id}. */
    FaultPlan clientId(String id);

    /** Ends the fault after this many hits, at all brokers together. By default, it lasts until it is removed. */
    FaultPlan times(int count);

    /** Answers with an error, instead of doing the work. */
    Fault fail(ErrorCode error);

    /** Does the work, and closes the connection instead of answering. Spares answers with an error. */
    Fault loseAnswer();

    /** Does the work, and answers late. Later answers on the same connection wait, too. */
    Fault delay(Duration time);
}
