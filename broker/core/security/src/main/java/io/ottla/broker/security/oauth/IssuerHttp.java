package io.ottla.broker.security.oauth;

import io.ottla.broker.text.LogText;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends requests to an issuer of tokens. Each request gets its own client, since requests are rare, and the stores of
 * its TLS may have been renewed. Any thread that may wait can use this class.
 *
 * @param connectMs the time limit for the connection
 * @param totalMs the time limit for the whole request, up to the last byte of the response
 * @param bytesMax the size limit for the body of a response
 */
public record IssuerHttp(IssuerTls tls, long connectMs, long totalMs, int bytesMax) {

    /**
     * Sends a request, and follows no redirect, which could lead a secret to another server.
     *
     * @throws IOException whose message is a reason for the operator. It quotes neither the request nor the response
     */
    public HttpResponse<byte[]> send(HttpRequest request) throws IOException {
        return send(request, HttpClient.Redirect.NEVER);
    }

    HttpResponse<byte[]> send(HttpRequest request, HttpClient.Redirect redirects) throws IOException {
        // With HTTP/2, a request without TLS would ask for an upgrade, which some proxies refuse.
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(redirects)
                .connectTimeout(Duration.ofMillis(connectMs));
        tls.applyTo(builder);
        HttpClient client = builder.build();
        try {
            // The timeout of a request would end with the headers of the response.
            return client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), bytesMax))
                    .get(totalMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException("no response within " + totalMs + " ms", e);
        } catch (ExecutionException e) {
            throw new IOException(reasonOf(e.getCause()), e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the request was interrupted");
        } finally {
            client.shutdownNow();
        }
    }

    private String reasonOf(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertPathBuilderException) {
                return "its certificate is from an authority that this node does not trust; name a trust store with it"
                        + " in the option ssl.truststore.location of OAuthBearerLoginModule";
            }
            if (cause instanceof UnresolvedAddressException) {
                return "no address is known for its name";
            }
        }
        String message = failure.getMessage();
        return switch (failure) {
            case HttpTimeoutException _ -> "no response within " + connectMs + " ms";
            case ConnectException _ when message == null -> "it accepts no connection";
            // Its message quotes the response, which may repeat a secret.
            case ProtocolException _ -> "its response is not HTTP";
            case IOException _
            when message != null ->
                message.startsWith("body exceeds capacity")
                        ? "its response has more than " + bytesMax + " bytes"
                        : LogText.printable(message);
            default -> failure.getClass().getSimpleName();
        };
    }
}
