package io.ottla.broker.console;

import io.ottla.broker.Ottla;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** For tests: asks a broker's console as a user does who has given the browser a name and a password. */
public record ConsoleUser(HttpClient browser, String console, String name, String password) {

    /** A viewer of a console without logins. */
    static ConsoleUser of(Ottla broker) {
        return of(broker, "", "");
    }

    public static ConsoleUser of(Ottla broker, String name, String password) {
        return new ConsoleUser(
                HttpClient.newHttpClient(), "http://" + broker.consoleEndpoint().orElseThrow(), name, password);
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send(request(path));
    }

    HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
        return send(request(path).header("X-Ottla-Console", "1").POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    /** @param wish JSON, in which apostrophes may stand for quotes */
    HttpResponse<String> preview(String action, String wish) throws IOException, InterruptedException {
        return post("/api/" + action, wish.replace('\'', '"'));
    }

    HttpResponse<String> apply(String action, String plan) throws IOException, InterruptedException {
        return preview(action + "?apply", plan);
    }

    /** Confirms the preview of a wish, and returns that preview. */
    String change(String action, String wish) throws IOException, InterruptedException {
        HttpResponse<String> plan = preview(action, wish);
        ActionsTest.assertAnswer(plan, 200, "'applied':false");
        ActionsTest.assertAnswer(apply(action, plan.body()), 200, "'applied':true");
        return plan.body();
    }

    /** Returns once each partition has a leader. */
    void createTopic(String topic, int partitions) throws IOException, InterruptedException {
        change("topics", "{'name':'" + topic + "','partitions':" + partitions + "}");
        await("/api/topics/" + topic + "/search", "'problems':[]");
    }

    public void produce(String topic, int partition, String value) throws IOException, InterruptedException {
        ActionsTest.assertAnswer(
                post("/api/topics/" + topic + "/messages?partition=" + partition, value), 200, "offset");
    }

    /** Asks until the answer has a text, in which apostrophes stand for quotes. The test's timeout ends the wait. */
    public String await(String path, String text) throws IOException, InterruptedException {
        String page;
        do {
            page = get(path).body();
        } while (!page.contains(text.replace('\'', '"')));
        return page;
    }

    private HttpRequest.Builder request(String path) {
        byte[] both = (name + ":" + password).getBytes(StandardCharsets.UTF_8);
        return HttpRequest.newBuilder(URI.create(console + path))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(both));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return browser.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
