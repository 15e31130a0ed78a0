package io.ottla.broker.rest.http;

import io.ottla.broker.net.http.HttpExchange;
import io.ottla.broker.rest.form.Format;
import io.ottla.broker.rest.form.Problem;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a request asks for, by its method, path and media type. */
sealed interface Route {
    String JSON = "application/json";
    String V2_JSON = "application/vnd.kafka.v2+json";

    record V2(String topic, OptionalInt partition, Format format) implements Route {}

    record V3Records(String topic) implements Route {}

    record V3Entries(String topic) implements Route {}

    /** Scripts ask for the cluster's id first, since the paths of v3 have it. */
    record Clusters() implements Route {}

    static Route of(HttpExchange exchange) {
        return Parser.routeOf(exchange);
    }

    /** Keeps the patterns private. */
    final class Parser {
        private static final Pattern V2_PATH = Pattern.compile("/topics/([^/]+)(?:/partitions/([0-9]{1,9}))?/?");

        /** Confluent's own brokers and its cloud have the prefix. Like the proxy, Ottla takes any id of a cluster. */
        private static final Pattern V3_PATH =
                Pattern.compile("(?:/kafka)?/v3/clusters(?:/[^/]+/topics/([^/]+)/records(:batch)?)?/?");

        private static final Pattern V2_TYPE =
                Pattern.compile("application/vnd\\.kafka(?:(?:\\.([a-z]+))?\\.v2)?\\+json");

        private Parser() {}

        private static Route routeOf(HttpExchange exchange) {
            String path = exchange.uri().getPath();
            Matcher v2 = V2_PATH.matcher(path);
            if (v2.matches()) {
                OptionalInt partition =
                        v2.group(2) == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(v2.group(2)));
                return new V2(v2.group(1), partition, formatOf(typeOfPost(exchange)));
            }
            Matcher v3 = V3_PATH.matcher(path);
            if (!v3.matches()) {
                throw new Problem(
                        Problem.NO_ROUTE,
                        "This port only takes records, by POST to /topics/NAME or /v3/clusters/ID/topics/NAME/records");
            }
            if (v3.group(1) == null) {
                requireMethod("GET", exchange);
                return new Clusters();
            }
            if (!typeOfPost(exchange).equals(JSON)) {
                throw new Problem(Problem.WRONG_MEDIA_TYPE, "Send the header 'Content-Type: " + JSON + "'");
            }
            return v3.group(2) == null ? new V3Records(v3.group(1)) : new V3Entries(v3.group(1));
        }

        private static void requireMethod(String method, HttpExchange exchange) {
            if (!exchange.method().equals(method)) {
                exchange.setHeader("Allow", method);
                throw new Problem(Problem.WRONG_METHOD, "This path takes only " + method);
            }
        }

        /** Returns the media type without its parameters. */
        private static String typeOfPost(HttpExchange exchange) {
            requireMethod("POST", exchange);
            String coding = exchange.header("Content-Encoding");
            if (coding != null && !coding.equalsIgnoreCase("identity")) {
                throw new Problem(Problem.WRONG_MEDIA_TYPE, "Send the body without a Content-Encoding");
            }
            String type = Objects.requireNonNullElse(exchange.header("Content-Type"), "");
            return type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        }

        /** Plain JSON is refused. Taken as binary, a text such as "test" would be decoded from Base64 without an error. */
        private static Format formatOf(String type) {
            Matcher named = V2_TYPE.matcher(type);
            Optional<Format> format = named.matches()
                    ? Format.named(Objects.requireNonNullElse(named.group(1), Format.BINARY.name()))
                    : Optional.empty();
            return format.orElseThrow(() -> new Problem(
                    Problem.WRONG_MEDIA_TYPE,
                    "Send the header 'Content-Type: application/vnd.kafka.json.v2+json', or one with binary, string, avro,"
                            + " jsonschema or protobuf in the place of the first json"));
        }
    }
}
