package io.ottla.broker.console.oidc;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import java.net.URI;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the errors of the provider's token endpoint. Messages quote only known codes, since any other text may repeat the
 * client secret.
 */
final class TokenErrors {
    /** Those of RFC 6749, and then those that Entra ID, Okta and Google add. */
    private static final List<String> LASTING = List.of(
            "invalid_request",
            "invalid_client",
            "invalid_grant",
            "invalid_scope",
            "unauthorized_client",
            "unsupported_grant_type",
            "invalid_resource",
            "interaction_required",
            "consent_required",
            "access_denied",
            "admin_policy_enforced");

    /** The provider asks for another try, whatever the status. */
    private static final List<String> PASSING = List.of("temporarily_unavailable", "server_error");

    /** Entra ID's documentation lists its errors by these numbers. */
    private static final Pattern NUMBER = Pattern.compile("^AADSTS\\d{1,9}(?=:)");

    private static final int TOO_MANY_REQUESTS = 429;

    private TokenErrors() {}

    static boolean mayBeAboutScope(HTTPResponse response) {
        return field(response, "error").matches("invalid_scope|invalid_request");
    }

    static ProviderException failureOf(URI endpoint, HTTPResponse response) {
        int status = response.getStatusCode();
        String code = field(response, "error");
        Matcher number = NUMBER.matcher(field(response, "error_description"));
        String message = ProviderHttp.nameOf(endpoint) + " responds with status " + status
                + (LASTING.contains(code) || PASSING.contains(code) ? ", " + code : "")
                + (number.find() ? ", " + number.group() : "");
        if (PASSING.contains(code) || status == TOO_MANY_REQUESTS || status >= HTTPResponse.SC_SERVER_ERROR) {
            return ProviderException.unavailable(message);
        }
        if (status == HTTPResponse.SC_UNAUTHORIZED || code.equals("invalid_client")) {
            return ProviderException.refused(
                    message + "; check " + OidcSettings.CLIENT_ID + " and " + OidcSettings.CLIENT_SECRET);
        }
        return status == HTTPResponse.SC_BAD_REQUEST || LASTING.contains(code)
                ? ProviderException.refused(message)
                : ProviderException.unavailable(message);
    }

    /** Returns empty text if the response has no such text. */
    private static String field(HTTPResponse response, String name) {
        try {
            return JSONObjectUtils.parse(response.getBody()).get(name) instanceof String text ? text : "";
        } catch (ParseException | RuntimeException noJson) {
            return "";
        }
    }
}
