package io.ottla.broker.console.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import io.ottla.broker.security.oauth.AddressText;
import io.ottla.broker.security.oauth.IssuerHttp;
import io.ottla.broker.security.oauth.IssuerTls;
import io.ottla.broker.text.LogText;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;

/**
 * Sends requests to the provider. The library's own sender limits neither the size of a response nor the time for all
 * of it. Any thread that may wait can use this class.
 */
record ProviderHttp(IssuerTls tls, int limitMs) {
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
            return toLibrary(new IssuerHttp(tls, limitMs, limitMs, BYTES_MAX).send(fromLibrary(request)));
        } catch (IOException | RuntimeException e) {
            // The message of an unchecked exception may quote a header.
            String reason =
                    e instanceof IOException ? e.getMessage() : e.getClass().getSimpleName();
            throw ProviderException.unavailable(nameOf(request.getURI()) + " cannot be reached: " + reason);
        }
    }

    static String nameOf(URI address) {
        return "the OpenID provider at " + LogText.printable(AddressText.withoutSecrets(address));
    }

    private static HttpRequest fromLibrary(HTTPRequest request) throws IOException {
        if (request.getURI().getHost() == null) {
            throw new IOException("its host name is invalid; a name has only letters, digits, hyphens and dots");
        }
        String body = request.getBody();
        HttpRequest.Builder converted = HttpRequest.newBuilder(request.getURI())
                .method(
                        request.getMethod().name(),
                        body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                .header("Accept", "application/json");
        request.getHeaderMap().forEach((name, values) -> converted.setHeader(name, String.join(",", values)));
        return converted.build();
    }

    private static HTTPResponse toLibrary(HttpResponse<byte[]> response) {
        HTTPResponse converted = new HTTPResponse(response.statusCode());
        converted.setHeader("Content-Type", "application/json");
        converted.setBody(new String(response.body(), UTF_8));
        return converted;
    }
}
