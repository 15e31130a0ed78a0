package io.ottla.compat.generated;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.protocol.Errors;

/** One run of a sequence in one cluster. */
final class Run {
    /** Clients repeat a request after these errors, which only tell that the broker is not done yet. */
    private static final Set<Errors> NOT_YET =
            Set.of(Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.CONCURRENT_TRANSACTIONS);

    private static final int RETRIES_MAX = 30;
    private static final Duration RETRY_BACKOFF = Duration.ofMillis(10);

    private final Cluster cluster;
    private final Settling settling;
    private final Symbols symbols;
    private final ResponseLines lines;

    Run(Cluster cluster, Settling settling, Symbols symbols, boolean comparesPlacement) {
        this.cluster = cluster;
        this.settling = settling;
        this.symbols = symbols;
        lines = new ResponseLines(symbols, comparesPlacement);
    }

    /** The symbols that each run in this cluster begins with. */
    static Map<String, JsonNode> symbolsOf(Cluster cluster) {
        return Map.of(
                "cluster", cluster.call(Step.of("{DescribeCluster: {}}")).get("cluster_id"),
                "directory", Json.of(cluster.logDirectory().toString()),
                "brokers", Json.of(cluster.layout().brokerIds.size()),
                "lastBroker", Json.of(cluster.layout().brokerIds.getLast()));
    }

    Exchange send(Step step) {
        return cluster.send(step, new RequestFrames(symbols));
    }

    /** Waits for the response, and repeats the request for as long as a client would have to. */
    Exchange await(Step step, Exchange first, Duration atMost) {
        Exchange exchange = first;
        for (int retries = 0; isNotYet(exchange.await(atMost)) && retries < RETRIES_MAX; retries++) {
            settling.after(step, exchange.response(), symbols);
            LockSupport.parkNanos(RETRY_BACKOFF.toNanos());
            exchange = send(step);
        }
        return exchange;
    }

    private static boolean isNotYet(JsonNode response) {
        return response.findValues("error_code").stream()
                .anyMatch(code -> NOT_YET.contains(Errors.forCode(code.shortValue())));
    }

    /** Keeps the symbols that the response defines, waits for the request's effects, and returns the lines to compare. */
    List<String> finish(Step step, JsonNode response) {
        int error = response.path("error_code").asInt();
        if (error == 0 || error == Errors.MEMBER_ID_REQUIRED.code()) {
            step.keep().forEachEntry((name, pointer) -> {
                JsonNode value = pointer.asText().startsWith("/")
                        ? response.at(pointer.asText())
                        : sentNumber(step.body().path(pointer.asText()));
                if (!value.isMissingNode() && !value.isNull()) {
                    symbols.keep(name, withNamesOfRequests(value));
                }
            });
        }
        settling.after(step, response, symbols);
        return lines.of(TopicEntries.joined(step.api(), response));
    }

    private JsonNode sentNumber(JsonNode written) {
        return Json.of(written.isTextual() ? symbols.number(written.asText()) : written.asLong());
    }

    /** Renames {@code topic_id} to {@code topicId}, so that a member can send back the assignment that it got. */
    private static JsonNode withNamesOfRequests(JsonNode value) {
        return value.isArray() ? Json.parse(Json.print(value).replace("_id:", "Id:")) : value;
    }
}
