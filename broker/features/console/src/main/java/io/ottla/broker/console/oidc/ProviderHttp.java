package io.ottla.broker.console.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import io.ottla.broker.security.oauth.AddressText;
import io.ottla.broker.security.oauth.IssuerTls;
import io.ottla.broker.security.oauth.TimeLimit;
import io.ottla.broker.text.LogText;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.concurrent.Executor;

/**
 * Sends requests to the provider. The library's own sender limits neither the size of a response nor the time for all
 * of it. Any thread that may wait can use this class.
 */
record ProviderHttp(IssuerTls tls, int limitMs, Executor background) {
    private static final int BYTES_MAX = 256 << 10;

    /** Returns the body of a document that the provider publishes. */
    String get(URI address) throws ProviderException {
        HTTPResponse response = send(new HTTPRequest(HTTPRequest.Method.GET, address));
        if (response.getStatusCode() != HTTPResponse.SC_OK) {
            throw ProviderException.unavailable(nameOf(address) + " responds with status " + response.getStatusCode());
        }
        return response.getBody();
    }

    HTTPResponse send(HTTPRequest request) throws ProviderException {
        try {
            HttpURLConnection connection = (HttpURLConnection) tls.open(request.getURI());
            try (TimeLimit limit = new TimeLimit(connection, limitMs, background)) {
                return sendWithin(limit, request, connection);
            } finally {
                connection.disconnect();
            }
        } catch (IOException | RuntimeException e) {
            throw ProviderException.unavailable(nameOf(request.getURI()) + " cannot be reached: " + describe(e));
        }
    }

    static String nameOf(URI address) {
        return "the OpenID provider at " + LogText.printable(AddressText.withoutSecrets(address));
    }

    private HTTPResponse sendWithin(TimeLimit limit, HTTPRequest request, HttpURLConnection connection)
            throws IOException {
        try {
            write(request, connection);
            return read(connection, limit);
        } catch (IOException | RuntimeException e) {
            if (limit.isOver()) {
                throw new SocketTimeoutException();
            }
            throw e;
        }
    }

    private void write(HTTPRequest request, HttpURLConnection connection) throws IOException {
        // A redirect could lead the client secret to another server.
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(limitMs);
        connection.setReadTimeout(limitMs);
        connection.setUseCaches(false);
        connection.setRequestMethod(request.getMethod().name());
        connection.setRequestProperty("Accept", "application/json");
        request.getHeaderMap().forEach((name, values) -> connection.setRequestProperty(name, String.join(",", values)));
        if (request.getBody() != null) {
            connection.setDoOutput(true);
            connection.getOutputStream().write(request.getBody().getBytes(UTF_8));
        }
    }

    private static HTTPResponse read(HttpURLConnection connection, TimeLimit limit) throws IOException {
        int status = connection.getResponseCode();
        InputStream stream =
                status < HTTPResponse.SC_BAD_REQUEST ? connection.getInputStream() : connection.getErrorStream();
        byte[] body = stream == null ? new byte[0] : limit.read(stream, BYTES_MAX);
        if (body.length > BYTES_MAX) {
            throw new IOException("its response has more than " + BYTES_MAX + " bytes");
        }
        HTTPResponse response = new HTTPResponse(status);
        response.setHeader("Content-Type", "application/json");
        response.setBody(new String(body, UTF_8));
        return response;
    }

    private String describe(Exception failure) {
        if (failure instanceof UnknownHostException) {
            return "no address is known for its name";
        }
        if (failure instanceof SocketTimeoutException) {
            return "no response within " + limitMs + " ms";
        }
        // The message of another exception may quote a header.
        return IssuerTls.distrust(failure)
                .orElse(
                        failure instanceof IOException && failure.getMessage() != null
                                ? LogText.printable(failure.getMessage())
                                : failure.getClass().getSimpleName());
    }
}
