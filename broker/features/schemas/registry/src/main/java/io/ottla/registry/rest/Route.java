package io.ottla.registry.rest;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.registry.decide.Decided;
import io.ottla.registry.image.Change;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * A method and a path, and the code that answers them.
 *
 * @param pattern its segments. One in braces, such as <code>{subject}</code>, matches any
 * @param lasts tells if an answer without an error or a change may come from an image that is behind the topic
 */
record Route(
        String method,
        List<String> pattern,
        BiPredicate<Call, Reach> lasts,
        Function<Call, Decided<Response>> handler) {

    /** @param line such as {@code GET /subjects} */
    static Route changing(String line, Function<Call, Decided<Response>> handler) {
        List<String> parts = List.of(line.split(" ?/"));
        return new Route(parts.getFirst(), parts.subList(1, parts.size()), (call, reach) -> false, handler);
    }

    /** A route that only reads. Its handler returns a {@link Response}, or a value for {@link CompactJson}. */
    static Route reading(String line, Function<Call, Object> handler) {
        return changing(
                line,
                handler.andThen(value -> new Decided<>(
                        value instanceof Response response ? response : Response.ofJson(value), List.of())));
    }

    static Decided<Response> answer(Object value, List<Change> changes) {
        return new Decided<>(Response.ofJson(value), changes);
    }

    Route lasting() {
        return lastingIf((call, reach) -> true);
    }

    Route lastingIf(BiPredicate<Call, Reach> condition) {
        return new Route(method, pattern, condition, handler);
    }

    /** Returns the open segments by their names; empty if the path is another one. */
    Optional<Map<String, String>> match(List<String> segments) {
        if (segments.size() != pattern.size()) {
            return Optional.empty();
        }
        Map<String, String> variables = new HashMap<>();
        for (int i = 0; i < segments.size(); i++) {
            String expected = pattern.get(i);
            if (expected.startsWith("{")) {
                variables.put(expected.substring(1, expected.length() - 1), segments.get(i));
            } else if (!expected.equals(segments.get(i))) {
                return Optional.empty();
            }
        }
        return Optional.of(variables);
    }
}
