package io.ottla.broker.net.dispatch;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.Uuid;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The APIs that the broker offers, each with its handler. Immutable. */
public final class HandlerTable {
    private final Map<ApiKey, ApiHandler<?, ?>> byKey = new EnumMap<>(ApiKey.class);
    private final HandlerCall call;
    private final ResponseCost cost;
    private final Function<Uuid, String> topicNames;

    /** @throws IllegalArgumentException when two handlers claim the same API */
    public HandlerTable(List<? extends ApiHandler<?, ?>> handlers) {
        this(handlers, PermittedCall::handle, ResponseCost.NONE, id -> null);
    }

    private HandlerTable(
            Collection<? extends ApiHandler<?, ?>> handlers,
            HandlerCall call,
            ResponseCost cost,
            Function<Uuid, String> topicNames) {
        this.topicNames = topicNames;
        this.call = call;
        this.cost = cost;
        for (ApiHandler<?, ?> handler : handlers) {
            if (byKey.putIfAbsent(handler.key(), handler) != null) {
                throw new IllegalArgumentException("two handlers for " + handler.key());
            }
        }
    }

    /** The same handlers, which get their requests through {@code other}. */
    public HandlerTable calledBy(HandlerCall other) {
        return new HandlerTable(byKey.values(), other, cost, topicNames);
    }

    /** The same handlers, whose requests are charged for their responses. */
    public HandlerTable chargedBy(ResponseCost other) {
        return new HandlerTable(byKey.values(), call, other, topicNames);
    }

    /** The same handlers, whose refusals name topics. {@code names} returns null for an unknown topic id. */
    public HandlerTable namingTopicsBy(Function<Uuid, String> names) {
        return new HandlerTable(byKey.values(), call, cost, names);
    }

    Function<Uuid, String> topicNames() {
        return topicNames;
    }

    public HandlerCall call() {
        return call;
    }

    ResponseCost cost() {
        return cost;
    }

    /** The handler of {@code key}; null when the API is not offered. */
    public ApiHandler<?, ?> find(ApiKey key) {
        return byKey.get(key);
    }

    /** The APIs that are offered, in the order of their ids. */
    List<ApiKey> keys() {
        return List.copyOf(byKey.keySet());
    }
}
