package io.ottla.broker.coordinator.share.message;

import io.ottla.broker.coordinator.share.StateCommand;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.WireReader;
import java.util.List;

/**
 * Translates between the messages of one API and the commands and answers of share coordinators.
 *
 * @param <C> the command for one partition
 * @param <T> the value in its answer
 * @param <Q> the request
 * @param <R> the response
 */
public interface StateApi<C extends StateCommand.Request<T>, T, Q extends ApiMessage, R extends ApiMessage> {
    ApiKey key();

    /** @param commands all of this group, each for another partition */
    Q request(String groupId, List<C> commands);

    List<C> commands(Q request);

    R response(List<PartitionAnswer<T>> answers);

    /** Decodes a response. */
    List<PartitionAnswer<T>> answers(WireReader response, int version);
}
