package io.ottla.compat.budget;

import io.ottla.compat.budget.HttpNode.Port;
import java.util.ArrayList;
import java.util.List;

/** The most costly request of each HTTP route besides the console's, for a node with a {@link FullRegistry}. */
final class CostlyRoutes {
    static final String LARGE_TOPIC = "large";
    static final String LISTED_TOPIC = "listed";
    static final String COMPACTED_TOPIC = "compacted";
    static final String GROUP = "behind";

    /** Stands for the GUID of the shared schema. */
    static final String GUID = "GUID";

    /** The largest body of the registry. A route that needs none still receives it. */
    private static final String PADDING = "{\"unknown\":\"" + "a".repeat(4_000_000) + "\"}";

    private static final String SETTINGS =
            "{\"defaultMetadata\":{\"properties\":{\"a\":\"" + "a".repeat(60_000) + "\"}}}";
    private static final String TIMEOUT = "\"timeoutMs\":2000";

    private final List<Row> rows = new ArrayList<>();

    /** @param route as its port lists it */
    record Row(Port port, String route, HttpCall call) {
        @Override
        public String toString() {
            return port + " " + call.method() + " "
                    + call.target().substring(0, Math.min(70, call.target().length()));
        }
    }

    private CostlyRoutes() {}

    /** The rows that delete come last. */
    static List<Row> all() {
        CostlyRoutes table = new CostlyRoutes();
        table.addSchemas();
        table.addSubjects();
        table.addSettings();
        List.of("/metrics", "/livez", "/readyz").forEach(path -> table.add(Port.METRICS, "GET " + path, "", ""));
        table.addControl();
        table.registry("DELETE /subjects/{subject}/versions/{version}", "base 1", "");
        table.registry("DELETE /subjects/{subject}", "wide", "");
        table.add(Port.TEST, "POST /topics/{topic}/expire", LARGE_TOPIC, "");
        table.add(Port.TEST, "POST /reset", "", "");
        return table.rows;
    }

    /** @param values those of the route's variables with blanks between them, and then perhaps a query */
    private void add(Port port, String route, String values, String body) {
        String target = route.substring(route.indexOf(' ') + 1);
        for (String value : values.split(" ", -1)) {
            target = value.startsWith("?") ? target + value : target.replaceFirst("\\{\\w+}", value);
        }
        rows.add(new Row(port, route, new HttpCall(route.substring(0, route.indexOf(' ')), target, body)));
    }

    private void registry(String route, String values, String body) {
        add(Port.SCHEMAS, route, values, body);
    }

    private void addSchemas() {
        registry("GET /", "", PADDING);
        for (String path : List.of("/contexts", "/schemas/types", "/v1/metadata/id", "/v1/metadata/version")) {
            registry("GET " + path, "", "");
        }
        registry("GET /schemas", "?subjectPrefix=escaped", "");
        registry("GET /schemas", "?subjectPrefix=escaped&limit=35", "");
        registry("GET /schemas", "?subjectPrefix=wide&limit=25&format=resolved", "");
        registry("GET /schemas/ids/{id}", FullRegistry.ESCAPED_ID + " ?format=resolved", "");
        registry("GET /schemas/ids/{id}/schema", FullRegistry.ESCAPED_ID + " ?format=resolved", "");
        registry("GET /schemas/ids/{id}/subjects", "" + FullRegistry.SHARED_ID, "");
        registry("GET /schemas/ids/{id}/versions", "" + FullRegistry.SHARED_ID, "");
        registry("GET /schemas/guids/{guid}", GUID, "");
        registry("GET /schemas/guids/{guid}/ids", GUID, "");
    }

    private void addSubjects() {
        String versions = "/subjects/{subject}/versions";
        String wide = FullRegistry.wide("new");
        registry("GET /subjects", "", "");
        registry("GET /subjects", "?subjectPrefix=" + "a".repeat(20_000), "");
        registry("POST /subjects/{subject}", "wide ?normalize=true", wide);
        registry("GET " + versions, "escaped", "");
        registry("POST " + versions, "wide", wide);
        registry("POST " + versions, "deeper", FullRegistry.deeper());
        registry("GET " + versions + "/{version}", "deep98 1 ?format=resolved", "");
        registry("GET " + versions + "/{version}/schema", "wide latest ?format=resolved", "");
        registry("GET " + versions + "/{version}/referencedby", "base 1", "");
        registry("GET /subjects/{subject}/metadata", "escaped ?" + "key=a&value=b&".repeat(1_000), "");
        registry("POST /compatibility" + versions, "wide ?verbose=true", wide);
        registry("POST /compatibility" + versions + "/{version}", "wide 1 ?verbose=true", wide);
    }

    private void addSettings() {
        for (String scope : List.of("", "/{subject}")) {
            registry("PUT /config" + scope, "base", SETTINGS);
            registry("PUT /mode" + scope, "base", "{\"mode\":\"IMPORT\"}");
            for (String route : List.of("GET /config", "GET /mode", "DELETE /config")) {
                registry(route + scope, "base", "");
            }
            registry("DELETE /mode" + scope, "base ?recursive=true", "");
        }
    }

    private void addControl() {
        String fault = "{\"api\":\"Produce\",\"do\":\"loseAnswer\",\"clientId\":\"" + "a".repeat(1_000) + "\"}";
        String leader = "/topics/{topic}/partitions/{partition}/leader";
        add(Port.TEST, "GET /", "", "");
        add(Port.TEST, "POST /faults", "", fault);
        add(Port.TEST, "GET /faults/{id}", "1", "");
        add(Port.TEST, "POST /faults/{id}/awaitHit", "1", "{" + TIMEOUT + "}");
        add(Port.TEST, "DELETE /faults/{id}", "1", "");
        add(Port.TEST, "DELETE /faults", "", "");
        add(Port.TEST, "GET /topics/{topic}/records", LARGE_TOPIC, "");
        add(Port.TEST, "GET /topics/{topic}/records", LISTED_TOPIC, "");
        add(Port.TEST, "POST /topics/{topic}/compact", COMPACTED_TOPIC, "");
        add(Port.TEST, "GET " + leader, LARGE_TOPIC + " 0", "");
        add(Port.TEST, "POST " + leader, LARGE_TOPIC + " 0", "{\"broker\":1}");
        add(Port.TEST, "POST /groups/{group}/awaitCaughtUp", GROUP, "{" + TIMEOUT + "}");
        add(Port.TEST, "POST /groups/{group}/awaitStable", GROUP, "{\"members\":9," + TIMEOUT + "}");
        add(Port.TEST, "POST /groups/{group}/expireMembers", GROUP, "");
        add(Port.TEST, "POST /groups/{group}/expireOffsets", GROUP, "");
        add(Port.TEST, "POST /transactions/{id}/expire", "none", "");
        add(Port.TEST, "POST /brokers/{broker}/restore", "1", "");
        // The purpose of these is to stop a broker, so they name one that does not exist.
        add(Port.TEST, "POST /brokers/{broker}/kill", "9", "");
        add(Port.TEST, "POST /brokers/{broker}/isolate", "9", "");
        add(Port.TEST, "POST /brokers/{broker}/advertise", "9", "{\"address\":\"localhost:1\"}");
    }
}
