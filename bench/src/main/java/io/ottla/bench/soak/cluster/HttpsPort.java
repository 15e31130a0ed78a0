package io.ottla.bench.soak.cluster;

import io.ottla.compat.process.NodeSecurity;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** The schema registry or the REST proxy of one node, asked with a login. Any thread may use it. */
public record HttpsPort(String address, SSLSocketFactory tls) {
    static final String OF_REGISTRY = "ottla.schemas.listener";
    static final String OF_REST_PROXY = "ottla.rest.listener";

    private static final int TIMEOUT_MS = 10_000;

    public record Answer(int status, String body) {}

    /** @param body JSON, or empty */
    public Answer ask(String method, String path, String body) throws IOException {
        var connection = (HttpsURLConnection)
                URI.create("https://" + address + path).toURL().openConnection(Proxy.NO_PROXY);
        try {
            connection.setSSLSocketFactory(tls);
            connection.setConnectTimeout(TIMEOUT_MS);
            connection.setReadTimeout(TIMEOUT_MS);
            connection.setRequestMethod(method);
            byte[] login = (NodeSecurity.USER + ":" + NodeSecurity.PASSWORD).getBytes(StandardCharsets.UTF_8);
            connection.setRequestProperty(
                    "Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
            if (!body.isEmpty()) {
                connection.setRequestProperty("Content-Type", "application/json");
                connection.setDoOutput(true);
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(body.getBytes(StandardCharsets.UTF_8));
                }
            }
            int status = connection.getResponseCode();
            try (InputStream in =
                    status == HttpsURLConnection.HTTP_OK ? connection.getInputStream() : connection.getErrorStream()) {
                return new Answer(status, in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        } finally {
            connection.disconnect();
        }
    }
}
