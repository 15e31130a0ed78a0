package io.ottla.broker.security.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.security.oauth.OwnTokenSettings.Client;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.Json.InvalidJsonException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.Map;
import java.util.Set;

/**
 * Asks an issuer for tokens. The request contains the client id and the secret of this node's account at the issuer
 * (RFC 6749, client credentials). Error messages do not quote the issuer's response, since it may repeat the
 * secret.
 */
final class TokenEndpoint implements TokenSource.Issuer {
    /** The error codes of RFC 6749 that concern the id and the secret. */
    private static final Set<Object> WRONG_CLIENT = Set.of("invalid_client", "unauthorized_client", "invalid_grant");

    private static final Set<Object> OTHER_CODES =
            Set.of("invalid_request", "unsupported_grant_type", "invalid_scope", "access_denied");

    private final OwnTokenSettings settings;
    private final Client client;
    private final String name;

    TokenEndpoint(OwnTokenSettings settings, Client client) {
        this.settings = settings;
        this.client = client;
        this.name = AddressText.withoutSecrets(settings.address()) + " (" + settings.key() + ")";
    }

    @Override
    public OwnToken ask() throws NoTokenException {
        long totalMs = (long) settings.connectMs() + settings.readMs();
        try {
            return token(new IssuerHttp(settings.tls(), settings.connectMs(), totalMs, BYTES_MAX).send(request()));
        } catch (IOException e) {
            throw new NoTokenException(name + " cannot be reached: " + e.getMessage());
        } catch (RuntimeException e) {
            throw new NoTokenException(
                    name + " cannot be reached: " + e.getClass().getSimpleName());
        }
    }

    private HttpRequest request() {
        String login =
                Base64.getEncoder().encodeToString(login(client.isEncoded()).getBytes(UTF_8));
        String scope = client.scope().isEmpty() ? "" : "&scope=" + URLEncoder.encode(client.scope(), UTF_8);
        return HttpRequest.newBuilder(settings.address())
                .header("Accept", "application/json")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("Authorization", "Basic " + login)
                .POST(HttpRequest.BodyPublishers.ofString("grant_type=client_credentials" + scope))
                .build();
    }

    private String login(boolean isEncoded) {
        return isEncoded
                ? URLEncoder.encode(client.id(), UTF_8) + ":" + URLEncoder.encode(client.secret(), UTF_8)
                : client.id() + ":" + client.secret();
    }

    private OwnToken token(HttpResponse<byte[]> response) throws NoTokenException {
        Map<String, Object> fields = fields(response.body());
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw refused(response.statusCode(), fields.get("error"));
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
