package io.ottla.bench.soak.load;

import io.ottla.bench.soak.cluster.HttpsPort;
import io.ottla.bench.soak.history.Event;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Registers a new schema at one node, reads it by its id at another, and deletes it for good. */
final class SchemaUser implements Workload {
    private static final String SCHEMA =
            "{\"schema\":\"{\\\"type\\\":\\\"record\\\",\\\"name\\\":\\\"Number%d\\\",\\\"fields\\\":[]}\"}";
    private static final Pattern ID = Pattern.compile("\"id\":(\\d+)");
    private static final Pattern NUMBER = Pattern.compile("Number(\\d+)");
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    /** A deleted subject leaves records. With ever new names, the registry's log would never reach a steady size. */
    private static final int SUBJECTS = 10;

    private final Stage stage;
    private final List<HttpsPort> registries;
    private final LongAdder registered;
    /** Each life first deletes the subject that the one before may have left. */
    private long number;

    SchemaUser(Stage stage, List<HttpsPort> registries) {
        this.stage = stage;
        this.registries = registries;
        registered = stage.counter("schemas registered");
    }

    @Override
    public void live(Life life) throws IOException, InterruptedException {
        while (life.goesOnAfter(1_000)) {
            for (String permanent : List.of("false", "true")) {
                ask(life, "DELETE", subject() + "?permanent=" + permanent, "");
            }
            number++;
            HttpsPort.Answer stored = ask(life, "POST", subject() + "/versions", SCHEMA.formatted(number));
            long id = numberIn(stored, ID);
            if (id == Event.NONE) {
                throw new IOException("the registry has named no id: " + stored);
            }
            stage.note(new Event.SchemaSeen(id, number));
            registered.increment();
            stage.note(new Event.SchemaSeen(id, numberIn(ask(life, "GET", "/schemas/ids/" + id, ""), NUMBER)));
            life.progressed();
        }
    }

    private String subject() {
        return "/subjects/s" + number % SUBJECTS;
    }

    private HttpsPort.Answer ask(Life life, String method, String path, String body) throws IOException {
        HttpsPort.Answer answer = life.pick(registries).ask(method, path, body);
        if (answer.status() != OK && answer.status() != NOT_FOUND) {
            throw new IOException("the registry answers " + method + " with " + answer.status());
        }
        return answer;
    }

    private static long numberIn(HttpsPort.Answer answer, Pattern pattern) {
        Matcher found = pattern.matcher(answer.body());
        return answer.status() == OK && found.find() ? Long.parseLong(found.group(1)) : Event.NONE;
    }
}
