package io.ottla.broker.testing.http;

import io.ottla.broker.testing.call.WrongArgumentException;
import io.ottla.broker.text.json.JsonObject;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * One call of the API.
 *
 * @param path its parts may be variables: {@code :topic} for a text, {@code #broker} for a number
 * @param fields the fields that the body may have
 */
record Route(String method, String path, List<String> fields, Function<Fields, JsonObject> answer) {
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,10}");

    static Route get(String path, Function<Fields, JsonObject> answer) {
        return new Route("GET", path, List.of(), answer);
    }

    /** A call that answers with an empty object. */
    static Route post(String path, Consumer<Fields> action, String... fields) {
        return new Route("POST", path, List.of(fields), given -> {
            action.accept(given);
            return new JsonObject();
        });
    }

    /** The variables of a path; empty if it is not this route's. */
    Optional<Map<String, Object>> variables(String rawPath) {
        String[] expected = path.split("/", -1);
        String[] given = rawPath.split("/", -1);
        if (given.length != expected.length) {
            return Optional.empty();
        }
        Map<String, Object> variables = new HashMap<>();
        for (int i = 0; i < given.length; i++) {
            String part = URLDecoder.decode(given[i].replace("+", "%2B"), StandardCharsets.UTF_8);
            if (expected[i].startsWith("#") && NUMBER.matcher(part).matches()) {
                variables.put(expected[i].substring(1), Long.valueOf(part));
            } else if (expected[i].startsWith("#") || expected[i].startsWith(":")) {
                variables.put(expected[i].substring(1), part);
            } else if (!expected[i].equals(part)) {
                return Optional.empty();
            }
        }
        return Optional.of(variables);
    }

    JsonObject call(String rawPath, Map<String, Object> body) {
        for (String name : body.keySet()) {
            if (!fields.contains(name)) {
                throw new WrongArgumentException(
                        name,
                        "is unknown; this call takes " + (fields.isEmpty() ? "no fields" : String.join(", ", fields)));
            }
        }
        Map<String, Object> values = variables(rawPath).orElseThrow();
        values.putAll(body);
        return answer.apply(new Fields(values));
    }

    @Override
    public String toString() {
        return method + " " + path.replaceAll("[:#](\\w+)", "{$1}");
    }
}
