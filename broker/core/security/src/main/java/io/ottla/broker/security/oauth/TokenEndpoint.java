package io.ottla.broker.security.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.security.oauth.OwnTokenSettings.Client;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.Json.InvalidJsonException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.util.Base64;
import java.util.Map;
import java.util.Set;

/**
 * Asks an issuer for tokens. The request contains the client id and the secret of this node's account at the issuer
 * (RFC 6749, client credentials). Error messages do not quote the issuer's answer, since the answer may repeat the
 * secret.
 */
final class TokenEndpoint implements TokenSource.Issuer {
    private static final String NO_ANSWER = "no response in time";

    /** The error codes of RFC 6749 that concern the id and the secret. */
    private static final Set<Object> WRONG_CLIENT = Set.of("invalid_client", "unauthorized_client", "invalid_grant");

    private static final Set<Object> OTHER_CODES =
            Set.of("invalid_request", "unsupported_grant_type", "invalid_scope", "access_denied");

    private final OwnTokenSettings settings;
    private final Client client;
    private final String name;

    private record Answer(int status, byte[] body) {}

    TokenEndpoint(OwnTokenSettings settings, Client client) {
        this.settings = settings;
        this.client = client;
        this.name = AddressText.withoutSecrets(settings.address()) + " (" + settings.key() + ")";
    }

    @Override
    public OwnToken ask() throws NoTokenException {
        try {
            HttpURLConnection connection = (HttpURLConnection) settings.tls().open(settings.address());
            return ask(connection);
        } catch (IOException | RuntimeException e) {
            throw new NoTokenException(
                    name + " cannot be reached: " + IssuerTls.distrust(e).orElse(describe(e)));
        }
    }

    private OwnToken ask(HttpURLConnection connection) throws IOException, NoTokenException {
        long limitMs = (long) settings.connectMs() + settings.readMs();
        try (TimeLimit limit = new TimeLimit(connection, limitMs, TokenSource.BACKGROUND)) {
            try {
                return token(post(connection, limit));
            } catch (IOException | RuntimeException e) {
                if (limit.isOver()) {
                    throw new SocketTimeoutException();
                }
                throw e;
            }
        } finally {
            connection.disconnect();
        }
    }

    private static String describe(Exception failure) {
        if (failure instanceof UnknownHostException) {
            return "no address is known for its name";
        }
        if (failure instanceof SocketTimeoutException) {
            return NO_ANSWER;
        }
        return failure instanceof IOException && failure.getMessage() != null
                ? failure.getMessage()
                : failure.getClass().getSimpleName();
    }

    private Answer post(HttpURLConnection connection, TimeLimit limit) throws IOException {
        // A redirect could lead the secret to another server.
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(settings.connectMs());
        connection.setReadTimeout(settings.readMs());
        connection.setUseCaches(false);
        connection.setDoOutput(true);
        connection.setRequestMethod("POST");
        connection.setRequestProperty("Accept", "application/json");
        connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
        String login = login(client.isEncoded());
        connection.setRequestProperty(
                "Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
        String scope = client.scope().isEmpty() ? "" : "&scope=" + URLEncoder.encode(client.scope(), UTF_8);
        connection.getOutputStream().write(("grant_type=client_credentials" + scope).getBytes(UTF_8));
        int status = connection.getResponseCode();
        InputStream body =
                status < HttpURLConnection.HTTP_BAD_REQUEST ? connection.getInputStream() : connection.getErrorStream();
        return new Answer(status, body == null ? new byte[0] : limit.read(body, BYTES_MAX));
    }

    private String login(boolean isEncoded) {
        return isEncoded
                ? URLEncoder.encode(client.id(), UTF_8) + ":" + URLEncoder.encode(client.secret(), UTF_8)
                : client.id() + ":" + client.secret();
    }

    private OwnToken token(Answer answer) throws NoTokenException {
        if (answer.body().length > BYTES_MAX) {
            throw new NoTokenException(name + " responded with more than " + BYTES_MAX + " bytes");
        }
        Map<String, Object> fields = fields(answer.body());
        if (answer.status() != HttpURLConnection.HTTP_OK) {
            throw refused(answer.status(), fields.get("error"));
        }
        Object token = fields.getOrDefault("access_token", fields.get("id_token"));
        return OwnToken.read(token instanceof String text ? text.strip() : "", "the response of " + name);
    }

    private NoTokenException refused(int status, Object code) {
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED || (code != null && WRONG_CLIENT.contains(code))) {
            String advice = login(true).equals(login(false))
                    ? ""
                    : "; if both are right, set " + Client.ENCODE_KEY + "=" + !client.isEncoded();
            return new NoTokenException(name + " refused the id or the secret of this node (" + client.key()
                    + "), with status " + status + advice);
        }
        boolean isKnown = code != null && OTHER_CODES.contains(code);
        return new NoTokenException(name + " responded with status " + status + (isKnown ? ", " + code : ""));
    }

    private static Map<String, Object> fields(byte[] body) {
        try {
            return Json.object(new String(body, UTF_8));
        } catch (InvalidJsonException e) {
            return Map.of();
        }
    }
}
