package io.ottla.broker.console.request;

import java.nio.charset.StandardCharsets;

/**
 * The path of a request to the API.
 *
 * @param kind the path with {@code NAME} in place of its second part, such as {@code topics/NAME/settings}
 * @param name the second part; empty if there is none
 */
public record Route(String kind, String name) {
    /**
     * @param path the part after {@code /api/}, as sent
     * @param query its parameter {@code name} replaces a second part of {@code -}. Browsers remove the parts {@code .}
     *     and {@code ..} from a path, even if they are encoded
     */
    public static Route of(String path, Query query) throws Refusal {
        String[] parts = path.split("/", -1);
        if (parts.length == 1) {
            return new Route(path, "");
        }
        // A plus sign stands for itself in a path.
        String name = parts[1].equals("-") && query.has("name")
                ? query.text("name")
                : new String(Query.decode(parts[1].replace("+", "%2B")), StandardCharsets.UTF_8);
        parts[1] = "NAME";
        return new Route(String.join("/", parts), name);
    }
}
