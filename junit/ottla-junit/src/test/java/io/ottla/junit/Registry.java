package io.ottla.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** Asks the schema registry at one URL. An answer is the status, a blank and the body. */
record Registry(String url) {
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    String send(String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response =
                HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        return response.statusCode() + " " + response.body();
    }

    String get(String path) {
        return send("GET", path, "");
    }

    /** @param schema has single quotes in place of double ones */
    String register(String subject, String type, String schema) {
        String body = "{\"schemaType\":\"" + type + "\",\"schema\":\"" + schema.replace("'", "\\\"") + "\"}";
        return send("POST", "/subjects/" + subject + "/versions", body);
    }

    /** Registers a schema that must be accepted. */
    int idOf(String subject, String type, String schema) {
        String answer = register(subject, type, schema);
        assertThat(answer).startsWith("200 ");
        return Integer.parseInt(answer.replaceFirst(".*?\"id\":([0-9]+).*", "$1"));
    }
}
