package io.ottla.broker.schemas.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.registry.rest.Response;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/** Sends requests to the schema registry of a test's broker. */
public record RegistryClient(String url, HttpClient http, List<String> headers) {
    private static final HttpClient PLAIN =
            HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();

    public static RegistryClient of(Ottla broker) {
        return new RegistryClient(broker.schemaRegistryUrl().orElseThrow(), PLAIN, List.of());
    }

    public RegistryClient with(String header, String value) {
        return new RegistryClient(
                url,
                http,
                Stream.concat(headers.stream(), Stream.of(header, value)).toList());
    }

    public RegistryClient as(String user, String password) {
        byte[] both = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return with("Authorization", "Basic " + Base64.getEncoder().encodeToString(both));
    }

    public RegistryClient withToken(String token) {
        return with("Authorization", "Bearer " + token);
    }

    public HttpResponse<String> exchange(String method, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", Response.MEDIA_TYPE)
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        for (int i = 0; i < headers.size(); i += 2) {
            request.setHeader(headers.get(i), headers.get(i + 1));
        }
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    /** Returns the status, a blank and the body. */
    public String send(String method, String path, String body) {
        HttpResponse<String> response = exchange(method, path, body);
        return response.statusCode() + " " + response.body();
    }

    public String get(String path) {
        return send("GET", path, "");
    }

    public String register(String subject, String schema) {
        return send("POST", "/subjects/" + subject + "/versions", "{\"schema\":\"" + schema + "\"}");
    }

    /** Registers a schema that must be accepted. */
    public int idOf(String subject, String schema) {
        String answer = register(subject, schema);
        assertThat(answer).startsWith("200 ");
        return Integer.parseInt(answer.replaceFirst(".*?\"id\":([0-9]+).*", "$1"));
    }
}
