package io.ottla.bench.growth;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.stream.Stream;

/** Asks consoles and registries. Each status but 200 is an exception. */
final class Http {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Http() {}

    static String get(String url) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(url)), HttpResponse.BodyHandlers.ofString());
    }

    /** Reads this many lines of a live response. Each line is a page. */
    static void follow(String url, int count) throws IOException, InterruptedException {
        try (Stream<String> lines =
                send(HttpRequest.newBuilder(URI.create(url)), HttpResponse.BodyHandlers.ofLines())) {
            if (lines.limit(count).toList().size() < count) {
                throw new IOException("the stream has ended");
            }
        }
    }

    static String post(String url, String body) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url))
                .header("X-Ottla-Console", "1")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        return send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static <T> T send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> reader)
            throws IOException, InterruptedException {
        HttpResponse<T> response = CLIENT.send(request.build(), reader);
        if (response.statusCode() != 200) {
            throw new IOException("status " + response.statusCode() + ": " + response.body());
        }
        return response.body();
    }
}
