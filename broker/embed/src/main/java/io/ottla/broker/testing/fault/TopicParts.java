package io.ottla.broker.testing.fault;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsResponse;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.OffsetCommitRequest;
import io.ottla.wire.message.OffsetCommitResponse;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The list of topics in the requests of one API. Clients put several topics into a request, and a fault for one of
 * them must spare the others.
 *
 * @param <T> a topic of a request
 * @param join adds the topics of the second response to the first
 */
record TopicParts<Q, R, T>(
        Function<Q, List<T>> get, BiFunction<Q, List<T>, Q> set, Function<T, TopicName> name, BinaryOperator<R> join) {

    private static final Map<ApiKey, TopicParts<?, ?, ?>> BY_API = Map.of(
            ApiKey.PRODUCE,
            new TopicParts<ProduceRequest, ProduceResponse, ProduceRequest.TopicProduceData>(
                    ProduceRequest::topicData,
                    ProduceRequest::topicData,
                    topic -> new TopicName(topic.name(), topic.topicId()),
                    (one, other) -> one.responses(Parted.joined(one.responses(), other.responses()))),
            ApiKey.LIST_OFFSETS,
            new TopicParts<ListOffsetsRequest, ListOffsetsResponse, ListOffsetsRequest.ListOffsetsTopic>(
                    ListOffsetsRequest::topics,
                    ListOffsetsRequest::topics,
                    topic -> new TopicName(topic.name(), Uuid.ZERO),
                    (one, other) -> one.topics(Parted.joined(one.topics(), other.topics()))),
            ApiKey.OFFSET_COMMIT,
            new TopicParts<OffsetCommitRequest, OffsetCommitResponse, OffsetCommitRequest.OffsetCommitRequestTopic>(
                    OffsetCommitRequest::topics,
                    OffsetCommitRequest::topics,
                    topic -> new TopicName(topic.name(), topic.topicId()),
                    (one, other) -> one.topics(Parted.joined(one.topics(), other.topics()))),
            ApiKey.CREATE_TOPICS,
            new TopicParts<CreateTopicsRequest, CreateTopicsResponse, CreateTopicsRequest.CreatableTopic>(
                    CreateTopicsRequest::topics,
                    CreateTopicsRequest::topics,
                    topic -> new TopicName(topic.name(), Uuid.ZERO),
                    (one, other) -> one.topics(Parted.joined(one.topics(), other.topics()))));

    /** The APIs whose requests can be chosen by topic. */
    static Set<ApiKey> apis() {
        Set<ApiKey> all = EnumSet.copyOf(BY_API.keySet());
        all.addAll(AnsweredTopic.APIS);
        return all;
    }

    // The handler of an API takes that API's requests.
    @SuppressWarnings("unchecked")
    static <Q extends ApiMessage, R extends ApiMessage> TopicParts<Q, R, ?> of(ApiHandler<Q, R> handler) {
        return (TopicParts<Q, R, ?>) BY_API.get(handler.key());
    }

    Stream<TopicName> names(Q request) {
        return get.apply(request).stream().map(name);
    }

    /** Takes the chosen topics out of a request, and returns what {@code refusal} answers to them alone. */
    Optional<R> takeOut(Q request, Predicate<TopicName> isChosen, Function<Q, Optional<R>> refusal) {
        Map<Boolean, List<T>> parts = get.apply(request).stream()
                .collect(Collectors.partitioningBy(topic -> isChosen.test(name.apply(topic))));
        Optional<R> refused = refusal.apply(set.apply(request, parts.get(true)));
        Q unused = set.apply(request, parts.get(false));
        return refused;
    }
}
