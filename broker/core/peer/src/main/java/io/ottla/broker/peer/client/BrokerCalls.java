package io.ottla.broker.peer.client;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiMessages;
import java.io.IOException;
import java.util.Collection;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntFunction;

/** Sends requests to brokers, and waits for the answers. Never called on an I/O loop or a shard. */
@FunctionalInterface
public interface BrokerCalls {
    /** The id to ask when any broker will do. It is not -1, the leader of a partition that has none. */
    int ANY = Integer.MIN_VALUE;

    /**
     * @param request builds the request for a version
     * @param mayRepeat false if the request must not be sent twice
     */
    record Call(ApiKey api, IntFunction<ApiMessage> request, boolean mayRepeat) {
        /** The request for a broker in this process. */
        public ApiMessage newest() {
            return request.apply(api.versions().highest());
        }

        public ApiMessage readAnswer(WireReader in, int version) {
            return ApiMessages.readResponse(api.id(), in, version);
        }
    }

    /** One or more requests, which a tool may repeat or guard as a whole. */
    interface Question<R> {
        R ask(BrokerCalls brokers) throws IOException;
    }

    /** One or more requests to one of several brokers. */
    interface Visit<R> {
        R at(int brokerId) throws IOException;
    }

    /** What several brokers have answered, and why the others have not. Both are sorted by the broker's id. */
    record Round<R>(SortedMap<Integer, R> answers, SortedMap<Integer, IOException> failures) {
        Round() {
            this(new ConcurrentSkipListMap<>(), new ConcurrentSkipListMap<>());
        }

        void add(int brokerId, Visit<R> visit) {
            try {
                answers.put(brokerId, visit.at(brokerId));
            } catch (IOException e) {
                failures.put(brokerId, e);
            }
        }
    }

    /**
     * Sends a request in the newest version that both sides know.
     *
     * @throws IOException when the broker cannot be reached or does not answer
     */
    ApiMessage send(int brokerId, Call call) throws IOException;

    /** Sends a request that does no harm if it arrives twice. That happens when an old connection has broken. */
    default <R> R ask(int brokerId, ApiMessage request, Class<R> answer) throws IOException {
        return answer.cast(send(brokerId, new Call(ApiKey.find(request.apiKey()), version -> request, true)));
    }

    /** Sends a request that changes something. After an exception, the change may have happened or not. */
    default <R> R askOnce(int brokerId, ApiMessage request, Class<R> answer) throws IOException {
        return answer.cast(send(brokerId, new Call(ApiKey.find(request.apiKey()), version -> request, false)));
    }

    /** Visits these brokers. The visits may run at once, so each asks only its own broker, and never for Metadata. */
    default <R> Round<R> visitEach(Collection<Integer> brokerIds, Visit<R> visit) {
        Round<R> round = new Round<>();
        brokerIds.forEach(id -> round.add(id, visit));
        return round;
    }

    default KnownRights rights() {
        return KnownRights.UNKNOWN;
    }

    /** The same calls, with this broker in the place of {@link #ANY}. */
    default BrokerCalls preferring(int preferredId) {
        return (brokerId, call) -> send(brokerId == ANY ? preferredId : brokerId, call);
    }
}
