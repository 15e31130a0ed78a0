package io.ottla.broker.api.config;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.api.DuplicateNames;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.ConfigResource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The results of one request that changes configurations. This node settles some resources, and the controller decides
 * on the others. Used by one thread at a time.
 *
 * @param <T> a resource of the request
 */
final class Alteration<T> {
    private final List<T> resources;
    private final Function<T, AlteredResource> named;
    private final Map<AlteredResource, Optional<ApiError>> settled = new HashMap<>();

    /** Refuses the resources that are repeated, and those in which {@code check} finds an error. */
    Alteration(List<T> resources, Function<T, AlteredResource> named, Function<T, Optional<ApiError>> check) {
        this.resources = resources;
        this.named = named;
        DuplicateNames<AlteredResource> names = new DuplicateNames<>();
        resources.forEach(resource -> names.add(named.apply(resource)));
        for (T resource : resources) {
            AlteredResource name = named.apply(resource);
            Optional<ApiError> refusal = names.isRepeated(name) ? name.refusalOfRepetition() : check.apply(resource);
            if (refusal.isPresent()) {
                settled.put(name, refusal);
            }
        }
    }

    void settle(AlteredResource name, Optional<ApiError> result) {
        settled.put(name, result);
    }

    /** The error of a settled resource; empty if it has none. */
    Optional<ApiError> result(AlteredResource name) {
        return settled.get(name);
    }

    /** The resources that are not settled yet. */
    List<T> open() {
        return resources.stream()
                .filter(resource -> !settled.containsKey(named.apply(resource)))
                .toList();
    }

    /** The change of each open resource, in the order of the request. */
    <C> Map<ConfigResource, C> changes(Function<T, C> change) {
        Map<ConfigResource, C> changes = new LinkedHashMap<>();
        open().forEach(resource -> changes.put(named.apply(resource).resource(), change.apply(resource)));
        return changes;
    }

    /** Settles the open resources by the controller's reply, and then sends the {@code response}. */
    <R> ControllerAnswer<Map<ConfigResource, Optional<ApiError>>, R> answer(
            Responder<R> responder, Supplier<R> response) {
        return new ControllerAnswer<>(
                responder,
                outcomes -> finish(name -> outcomes.getOrDefault(name.resource(), Optional.empty()), response),
                error -> finish(name -> Optional.of(error), response));
    }

    private <R> R finish(Function<AlteredResource, Optional<ApiError>> result, Supplier<R> response) {
        resources.forEach(resource -> settled.computeIfAbsent(named.apply(resource), result));
        return response.get();
    }
}
