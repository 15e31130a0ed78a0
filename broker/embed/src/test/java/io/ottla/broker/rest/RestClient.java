package io.ottla.broker.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.Ottla;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** For tests: posts to the REST proxy of a broker. Apostrophes stand for quotes, in requests and responses. */
public record RestClient(String url, HttpClient http, Map<String, String> headers) {
    static final String V3 = "/v3/clusters/any/topics/";

    private static final HttpClient PLAIN = builder().build();

    static HttpClient.Builder builder() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY);
    }

    public static RestClient of(Ottla broker) {
        return new RestClient(broker.restProxyUrl().orElseThrow(), PLAIN, Map.of());
    }

    RestClient with(String header, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(header, value);
        return new RestClient(url, http, all);
    }

    RestClient as(String user, String password) {
        return with(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    /** @param address one of loopback */
    RestClient from(String address) {
        return new RestClient(
                url, builder().localAddress(InetAddress.ofLiteral(address)).build(), headers);
    }

    /** Returns the status, a blank and the body, as do the other methods. */
    String v2(String format, String topic, String body) {
        return post("/topics/" + topic, "application/vnd.kafka." + format + ".v2+json", body);
    }

    public String v3(String topic, String body) {
        return post(V3 + topic + "/records", "application/json", body);
    }

    String post(String path, String type, String body) {
        return send(request(path)
                .header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    public String get(String path) {
        return send(request(path));
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path));
        headers.forEach(request::header);
        return request;
    }

    private String send(HttpRequest.Builder request) {
        HttpResponse<String> response = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        return response.statusCode() + " " + response.body().replace('"', '\'');
    }

    /** The codes of all reports or offsets in a response. */
    static List<String> codesIn(String response) {
        return Pattern.compile("'error_code':(\\w+)")
                .matcher(response)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** A record of v3 with a text as its value. */
    static String record(String value) {
        return "{'value':{'type':'STRING','data':'" + value + "'}}";
    }

    OpenStream stream(String topic) throws IOException {
        return new OpenStream(this, topic);
    }

    /** A request in chunks, whose reports are read while it is still open. */
    static final class OpenStream implements AutoCloseable {
        private final Socket socket;
        private final BufferedReader response;

        private OpenStream(RestClient client, String topic) throws IOException {
            URI address = URI.create(client.url());
            socket = new Socket(address.getHost(), address.getPort());
            socket.setSoTimeout(60_000);
            response = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            write("POST " + V3 + topic + "/records HTTP/1.1\r\nContent-Type: application/json\r\n");
            for (var header : client.headers().entrySet()) {
                write(header.getKey() + ": " + header.getValue() + "\r\n");
            }
            write("Transfer-Encoding: chunked\r\n\r\n");
        }

        /** An empty text ends the request. */
        void send(String chunk) throws IOException {
            write(Integer.toHexString(chunk.getBytes(UTF_8).length) + "\r\n" + chunk.replace('\'', '"') + "\r\n");
        }

        private void write(String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(UTF_8));
        }

        /** Returns the next report, which must lie within one chunk; "end" after the last. */
        String report() throws IOException {
            String line;
            do {
                line = response.readLine();
            } while (!line.startsWith("{") && !line.equals("0"));
            return line.equals("0") ? "end" : line.replace('"', '\'');
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
