package io.ottla.broker.testing.http;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.testing.Fault;
import io.ottla.broker.testing.FaultPlan;
import io.ottla.broker.testing.GroupControl;
import io.ottla.broker.testing.StoredRecord;
import io.ottla.broker.testing.TopicControl;
import io.ottla.broker.testing.call.WrongArgumentException;
import io.ottla.broker.testing.steer.SteeredBroker;
import io.ottla.broker.testing.steer.Steering;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The calls that are offered over HTTP. Any thread may use them. */
public final class Routes {
    static final String RECORDS = "/topics/:topic/records";

    private static final List<String> OF_FAULT =
            List.of("api", "topic", "group", "clientId", "times", "do", "error", "delayMs");

    private static final int FAULTS_MAX = 10_000;
    private static final int NAME_LENGTH_MAX = 1_000;

    /** For the JSON of a topic's records. */
    private static final long LIST_BYTES_MAX = Math.min(Runtime.getRuntime().maxMemory() / 16, 1 << 29);

    private final Steering control;
    private final Advertiser advertiser;
    private final Map<Integer, Fault> faults = new ConcurrentHashMap<>();
    private final AtomicInteger lastFaultId = new AtomicInteger();

    /** Changes the address that a broker tells its clients. */
    @FunctionalInterface
    public interface Advertiser {
        /** @param listener empty for the broker's first listener */
        void advertise(SteeredBroker broker, Optional<String> listener, Endpoint address);
    }

    public Routes(Steering control, Advertiser advertiser) {
        this.control = control;
        this.advertiser = advertiser;
    }

    List<Route> all() {
        String leader = "/topics/:topic/partitions/#partition/leader";
        return List.of(
                Route.get(
                        "/",
                        in -> reach().putTexts(
                                        "calls",
                                        all().stream().map(Route::toString).toList())),
                new Route("POST", "/reset", List.of(), in -> reset()),
                new Route("POST", "/faults", OF_FAULT, this::addFault),
                new Route("DELETE", "/faults", List.of(), in -> clearFaults()),
                Route.get("/faults/#id", in -> hits(fault(in))),
                new Route("DELETE", "/faults/#id", List.of(), this::removeFault),
                Route.post("/faults/#id/awaitHit", in -> fault(in).awaitHit(in.timeout()), "timeoutMs"),
                Route.get(
                        RECORDS,
                        in -> new JsonObject()
                                .put("records", control.records(in.text("topic"), LIST_BYTES_MAX), Routes::json)),
                Route.post("/topics/:topic/compact", in -> topic(in).compact()),
                Route.post("/topics/:topic/expire", in -> topic(in).expire()),
                Route.get(leader, in -> new JsonObject().put("broker", topic(in).leader(in.number("partition")))),
                Route.post(leader, in -> topic(in).moveLeader(in.number("partition"), in.number("broker")), "broker"),
                Route.post("/groups/:group/awaitCaughtUp", in -> group(in).awaitCaughtUp(in.timeout()), "timeoutMs"),
                Route.post(
                        "/groups/:group/awaitStable",
                        in -> group(in).awaitStable(in.number("members"), in.timeout()),
                        "members",
                        "timeoutMs"),
                Route.post("/groups/:group/expireMembers", in -> group(in).expireMembers()),
                Route.post("/groups/:group/expireOffsets", in -> group(in).expireOffsets()),
                Route.post("/transactions/:id/expire", in -> control.expireTransaction(in.text("id"))),
                Route.post("/brokers/#broker/kill", in -> broker(in).kill()),
                Route.post("/brokers/#broker/isolate", in -> broker(in).isolate()),
                Route.post("/brokers/#broker/restore", in -> broker(in).restore()),
                Route.post("/brokers/#broker/advertise", this::advertise, "address", "listener"));
    }

    private TopicControl topic(Fields in) {
        return control.topic(in.text("topic"));
    }

    private GroupControl group(Fields in) {
        return control.group(in.text("group"));
    }

    private SteeredBroker broker(Fields in) {
        return control.broker(in.number("broker"));
    }

    private Fault fault(Fields in) {
        return Optional.ofNullable(faults.get(in.number("id")))
                .orElseThrow(() -> in.wrong("id", "the id of a fault that has not been removed"));
    }

    /** Begins an answer with the brokers that this listener controls. */
    private JsonObject reach() {
        return new JsonObject().putNumbers("brokers", control.brokerIds());
    }

    private JsonObject addFault(Fields in) {
        if (faults.size() >= FAULTS_MAX) {
            throw new IllegalStateException("there are " + FAULTS_MAX + " faults already; end them by DELETE /faults");
        }
        FaultPlan plan = control.on(in.constant("api", ApiKey.values(), "Produce"));
        plan = in.has("topic") ? plan.topic(name(in, "topic")) : plan;
        plan = in.has("group") ? plan.group(name(in, "group")) : plan;
        plan = in.has("clientId") ? plan.clientId(name(in, "clientId")) : plan;
        plan = in.has("times") ? plan.times(in.number("times")) : plan;
        Fault fault = switch (String.valueOf(in.values().get("do"))) {
            case "fail" -> {
                refuse(in, "delayMs");
                yield plan.fail(in.constant("error", ErrorCode.values(), "NOT_ENOUGH_REPLICAS"));
            }
            case "loseAnswer" -> {
                refuse(in, "error", "delayMs");
                yield plan.loseAnswer();
            }
            case "delay" -> {
                refuse(in, "error");
                yield plan.delay(Duration.ofMillis(in.number("delayMs")));
            }
            default -> throw in.wrong("do", "fail, loseAnswer or delay");
        };
        int id = lastFaultId.incrementAndGet();
        faults.put(id, fault);
        return reach().put("id", id);
    }

    private static String name(Fields in, String field) {
        if (in.text(field).length() > NAME_LENGTH_MAX) {
            throw in.wrong(field, "at most " + NAME_LENGTH_MAX + " characters");
        }
        return in.text(field);
    }

    private static void refuse(Fields in, String... names) {
        for (String name : names) {
            if (in.has(name)) {
                throw new WrongArgumentException(name, "has no meaning for " + in.text("do") + "; leave it out");
            }
        }
    }

    private JsonObject removeFault(Fields in) {
        Fault fault = fault(in);
        fault.remove();
        faults.remove(in.number("id"));
        return hits(fault);
    }

    private static JsonObject hits(Fault fault) {
        return new JsonObject().put("hits", fault.hits());
    }

    private JsonObject clearFaults() {
        faults.clear();
        return reach().putTexts("neverHit", control.clearFaults());
    }

    private JsonObject reset() {
        JsonObject answer = clearFaults();
        control.reset();
        return answer;
    }

    private void advertise(Fields in) {
        Endpoint address = Endpoint.parse(in.text("address"))
                .filter(given -> given.port() > 0 && given.host().matches("[\\w.:%-]{1,255}"))
                .orElseThrow(() -> in.wrong("address", "host:port"));
        advertiser.advertise(
                broker(in), in.has("listener") ? Optional.of(in.text("listener")) : Optional.empty(), address);
    }

    private static JsonObject json(StoredRecord record) {
        return new JsonObject()
                .put("partition", record.partition())
                .put("offset", record.offset())
                .put("timestampMs", record.timestampMs())
                .put("key", record.keyText())
                .put("value", record.valueText())
                .put("keyBase64", base64(record.key()))
                .put("valueBase64", base64(record.value()))
                .put(
                        "headers",
                        record.headers(),
                        header -> new JsonObject()
                                .put("key", header.key())
                                .put("value", header.valueText())
                                .put("valueBase64", base64(header.value())));
    }

    private static String base64(ByteBuffer bytes) {
        return bytes == null
                ? null
                : StandardCharsets.US_ASCII
                        .decode(Base64.getEncoder().encode(bytes.duplicate()))
                        .toString();
    }
}
