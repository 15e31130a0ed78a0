package io.ottla.compat.budget;

import static io.ottla.compat.budget.HttpNode.CARELESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.budget.HttpNode.Port;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Fills a schema registry with the schemas that make requests costly. An answer escapes an emoji in twelve bytes.
 *
 * <pre>
 *   shared    a schema that refers to base. Thousands of subjects with long names have it too
 *   own       the careful user's schema, which is too large for a request's own memory
 *   wide      versions with thousands of fields, under a transitive level
 *   deep98    the end of a chain of references
 *   escaped   versions that consist of emojis
 * </pre>
 */
final class FullRegistry {
    static final String OWN = bodyOf(record("Own", "", 1_000), "");
    static final int SHARED_ID = 2;
    static final int ESCAPED_ID = 3;

    private static final String EMOJI = "\uD83D\uDE00";
    private static final int DEPTH = 98;

    private final HttpNode node;

    private FullRegistry(HttpNode node) {
        this.node = node;
    }

    /** Returns the GUID of the shared schema. */
    static String fill(HttpNode node) {
        return new FullRegistry(node).fill();
    }

    private String fill() {
        accept("PUT", "/config", "{\"compatibility\":\"NONE\"}");
        register("base", bodyOf(record("Base", "", 1), ""));
        String shared = bodyOf(holding("Shared", "Base"), referenceTo("Base", "base"));
        String guid = register("shared", shared).replaceFirst("(?s).*\"guid\":\"([^\"]+)\".*", "$1");
        for (int version = 0; version < 110; version++) {
            register("escaped", bodyOf(record("Escaped", version + EMOJI.repeat(70_000), 1), ""));
        }
        register("own", OWN);
        accept("PUT", "/config/own", "{\"compatibility\":\"FULL\"}");
        for (int version = 0; version < 60; version++) {
            register("wide", wide("version " + version));
        }
        accept("PUT", "/config/wide", "{\"compatibility\":\"FULL_TRANSITIVE\"}");
        register("deep0", bodyOf(record("Deep0", "", 1), ""));
        for (int depth = 1; depth <= DEPTH; depth++) {
            String inner = "Deep" + (depth - 1);
            register("deep" + depth, bodyOf(holding("Deep" + depth, inner), referenceTo(inner, "deep" + (depth - 1))));
        }
        String name = URLEncoder.encode(EMOJI.repeat(490), StandardCharsets.UTF_8);
        String response = "200";
        for (int subject = 0; response.startsWith("200"); subject++) {
            response = ask("POST", "/subjects/" + name + subject + "/versions", shared);
        }
        assertThat(response).contains("The registry is full");
        return guid;
    }

    static String wide(String doc) {
        return bodyOf(record("Wide", doc, 10_000), "");
    }

    static String deeper() {
        return bodyOf(holding("Deeper", "Deep" + DEPTH), referenceTo("Deep" + DEPTH, "deep" + DEPTH));
    }

    private static String record(String name, String doc, int fields) {
        return IntStream.range(0, fields)
                .mapToObj(field -> "{'name':'f" + field + "','type':'int'}")
                .collect(Collectors.joining(
                        ",", "{'type':'record','name':'" + name + "','doc':'" + doc + "','fields':[", "]}"));
    }

    private static String holding(String name, String type) {
        return "{'type':'record','name':'" + name + "','fields':[{'name':'f','type':'" + type + "'}]}";
    }

    private static String referenceTo(String name, String subject) {
        return "{\"name\":\"" + name + "\",\"subject\":\"" + subject + "\",\"version\":1}";
    }

    private static String bodyOf(String schema, String reference) {
        return "{\"schema\":\"" + schema.replace("'", "\\\"") + "\",\"references\":[" + reference + "]}";
    }

    private String register(String subject, String body) {
        return accept("POST", "/subjects/" + subject + "/versions", body);
    }

    private String accept(String method, String target, String body) {
        String response = ask(method, target, body);
        assertThat(response).as(target).startsWith("200");
        return response;
    }

    private String ask(String method, String target, String body) {
        return node.ask(Port.SCHEMAS, CARELESS, new HttpCall(method, target, body));
    }
}
