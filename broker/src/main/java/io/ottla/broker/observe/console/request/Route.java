package io.ottla.broker.observe.console.request;

import java.nio.charset.StandardCharsets;

/**
 * The path of a request to the API.
 *
 * @param kind the path with {@code NAME} in place of its second part, such as {@code topics/NAME/settings}
 * @param name the second part; empty if there is none
 */
public record Route(String kind, String name) {
    /** @param path the part after {@code /api/}, as sent */
    public static Route of(String path) throws Refusal {
        String[] parts = path.split("/", -1);
        if (parts.length == 1) {
            return new Route(path, "");
        }
        // A plus sign stands for itself in a path.
        String name = new String(Query.decode(parts[1].replace("+", "%2B")), StandardCharsets.UTF_8);
        parts[1] = "NAME";
        return new Route(String.join("/", parts), name);
    }
}
