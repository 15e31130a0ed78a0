package io.ottla.bench.soak.load;

import io.ottla.bench.soak.cluster.HttpsPort;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Acked;
import io.ottla.bench.soak.history.Event.Failed;
import io.ottla.bench.soak.history.Event.Sent;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.TopicPartition;

/** Sends records to the REST proxy of any node, several in a request. It repeats nothing, so only a node can double one. */
final class HttpWriter implements Workload {
    private final Stage stage;
    private final List<HttpsPort> ports;
    private final LongAdder acknowledged;

    HttpWriter(Stage stage, List<HttpsPort> ports) {
        this.stage = stage;
        this.ports = ports;
        acknowledged = stage.counter("records acknowledged over HTTP");
        stage.lasting(Topic.PLAIN);
    }

    /** A life ends at a record with an unknown outcome, since that record may be stored after later ones. */
    @Override
    public void live(Life life) throws InterruptedException, Json.InvalidJsonException {
        boolean isAllStored = true;
        while (isAllStored && life.goesOnAfter(500)) {
            isAllStored = send(life, life.pick(Topic.PLAIN.partitions()));
        }
    }

    private boolean send(Life life, TopicPartition log) throws Json.InvalidJsonException {
        List<Long> open = new ArrayList<>();
        StringBuilder body = new StringBuilder();
        for (int left = life.random().nextInt(1, 10); left > 0; left--) {
            long id = stage.nextId();
            stage.note(new Sent(life.client(), id, log.toString(), Event.NONE, false, Event.NONE, Event.NONE));
            open.add(id);
            body.append(recordOf(id, log.partition()));
        }
        String response;
        try {
            response = life.pick(ports)
                    .ask("POST", "/v3/clusters/any/topics/" + log.topic() + "/records", body.toString())
                    .body();
        } catch (IOException unanswered) {
            response = unanswered.toString();
        }
        boolean isAllStored = true;
        Iterator<String> reports = response.lines().iterator();
        for (long id : open) {
            isAllStored &= note(id, reports.hasNext() ? reports.next() : response.strip(), life);
        }
        return isAllStored;
    }

    private boolean note(long id, String report, Life life) throws Json.InvalidJsonException {
        if (!report.startsWith("{\"error_code\":200,")) {
            stage.note(new Failed(id, report));
            return false;
        }
        stage.note(new Acked(id, new JsonFields(Json.object(report)).number("offset")));
        acknowledged.increment();
        life.progressed();
        return true;
    }

    private static JsonObject recordOf(long id, int partition) {
        Base64.Encoder base64 = Base64.getEncoder();
        return new JsonObject()
                .put("partition_id", partition)
                .put(
                        "headers",
                        List.of(Payloads.headers(id).toArray()),
                        header -> new JsonObject()
                                .put("name", header.key())
                                .put("value", base64.encodeToString(header.value())))
                .put(
                        "value",
                        new JsonObject().put("type", "BINARY").put("data", base64.encodeToString(Payloads.value(id))));
    }
}
