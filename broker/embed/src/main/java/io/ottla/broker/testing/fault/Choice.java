package io.ottla.broker.testing.fault;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.testing.Fault;
import io.ottla.broker.testing.FaultPlan;
import io.ottla.broker.testing.call.WrongArgumentException;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The requests that a fault hits. An empty part chooses all. */
record Choice(
        FaultBook book,
        ApiKey api,
        Optional<String> topic,
        Optional<String> group,
        Optional<String> clientId,
        int hitsMax)
        implements FaultPlan {

    @Override
    public FaultPlan topic(String name) {
        checkApi("topic", TopicParts.apis());
        return new Choice(book, api, Optional.of(name), group, clientId, hitsMax);
    }

    @Override
    public FaultPlan group(String id) {
        checkApi("group", GroupIds.apis());
        return new Choice(book, api, topic, Optional.of(id), clientId, hitsMax);
    }

    private void checkApi(String field, Set<ApiKey> possible) {
        if (!possible.contains(api)) {
            String names = possible.stream().map(ApiKey::apiName).sorted().collect(Collectors.joining(", "));
            throw new WrongArgumentException(field, "cannot be chosen for " + api.apiName() + ", only for " + names);
        }
    }

    @Override
    public FaultPlan clientId(String id) {
        return new Choice(book, api, topic, group, Optional.of(id), hitsMax);
    }

    @Override
    public FaultPlan times(int count) {
        if (count < 1) {
            throw new WrongArgumentException("times", "must be at least 1");
        }
        return new Choice(book, api, topic, group, clientId, count);
    }

    @Override
    public Fault fail(ErrorCode error) {
        if (error == null || error == ErrorCode.NONE) {
            throw new WrongArgumentException("error", error + " is no error");
        }
        return book.add(this, new Harm.Fail(error));
    }

    @Override
    public Fault loseAnswer() {
        return book.add(this, new Harm.LoseAnswer());
    }

    @Override
    public Fault delay(Duration time) {
        if (time.isNegative()) {
            throw new WrongArgumentException("delayMs", "must not be negative");
        }
        return book.add(this, new Harm.Delay(TimeUnit.MILLISECONDS.convert(time)));
    }

    /** Tells if a request is chosen, apart from its topics. */
    boolean covers(ApiKey key, RequestContext context, ApiMessage request) {
        return key == api
                && clientId.map(context.clientId()::equals).orElse(true)
                && group.map(id -> GroupIds.of(key, request).anyMatch(id::equals))
                        .orElse(true);
    }

    /** @param name null for an unknown topic id */
    boolean coversTopic(String name) {
        return topic.isEmpty() || topic.get().equals(name);
    }

    @Override
    public String toString() {
        return api.apiName()
                + topic.map(" of topic "::concat).orElse("")
                + group.map(" of group "::concat).orElse("")
                + clientId.map(" of client "::concat).orElse("");
    }
}
