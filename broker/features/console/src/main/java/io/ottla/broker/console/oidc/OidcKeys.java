package io.ottla.broker.console.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.config.Listener;
import io.ottla.broker.config.Security;
import io.ottla.broker.config.SecurityReader;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.console.oidc.OidcSettings.TokenKind;
import io.ottla.broker.security.oauth.AddressText;
import io.ottla.broker.security.oauth.IssuerTls;
import io.ottla.broker.security.oauth.JwtRules;
import io.ottla.broker.security.oauth.TokenSettings;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.broker.security.sasl.SaslSettings;
import io.ottla.broker.security.sasl.SaslSettingsReader;
import io.ottla.broker.security.sasl.WrongKeyException;
import io.ottla.controller.configdef.Secret;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the keys of the console's single sign-on. Used only if {@value OidcSettings#CLIENT_ID} is set. */
public final class OidcKeys {
    /** Kafka's default, for a listener whose tokens a plug-in checks. */
    private static final int DEFAULT_SKEW_SECONDS = 30;

    /** The parameters of the authorization request that only the console may set. */
    private static final List<String> OWN_PARAMETERS = List.of(
            "client_id",
            "client_secret",
            "code_challenge",
            "code_challenge_method",
            "nonce",
            "redirect_uri",
            "request",
            "request_uri",
            "response_mode",
            "response_type",
            "scope",
            "state");

    private OidcKeys() {}

    /** @param listener the listener whose logins the console takes */
    public static OidcSettings read(Map<String, String> given, Listener listener) {
        String clientId = given.get(OidcSettings.CLIENT_ID).strip();
        if (clientId.isEmpty()) {
            throw SettingsException.wrong(OidcSettings.CLIENT_ID, "", "the console's client id at the OpenID provider");
        }
        Optional<JwtRules> rules = loginsOf(listener).tokens().map(TokenSettings::rules);
        URI issuer = issuer(given, rules.flatMap(JwtRules::issuer));
        checkLibrary();
        return new OidcSettings(
                issuer,
                clientId,
                new Secret(given.getOrDefault(OidcSettings.CLIENT_SECRET, "").strip()),
                scope(given.getOrDefault(OidcSettings.SCOPE, "")),
                parameters(given.getOrDefault(OidcSettings.PARAMETERS, "").strip()),
                token(given.getOrDefault(OidcSettings.TOKEN, "access")),
                tls(given, listener, issuer),
                rules.map(JwtRules::skewSeconds).orElse(DEFAULT_SKEW_SECONDS));
    }

    private static SaslSettings loginsOf(Listener listener) {
        if (listener.security() instanceof Security.Sasl sasl
                && sasl.logins().mechanisms().contains(SaslMechanism.OAUTHBEARER)) {
            return sasl.logins();
        }
        throw SettingsException.about(
                OidcSettings.CLIENT_ID,
                OidcSettings.CLIENT_ID + " needs a listener that accepts tokens, but the console takes the logins of"
                        + " listener " + listener.name() + ". Add OAUTHBEARER to that listener's"
                        + " sasl.enabled.mechanisms, or name another listener in ottla.console.logins.listener");
    }

    /** The distribution has the library, but the jar for embedded brokers does not. */
    private static void checkLibrary() {
        if (OidcKeys.class.getResource("/com/nimbusds/openid/connect/sdk/Nonce.class") == null) {
            throw SettingsException.about(
                    OidcSettings.CLIENT_ID,
                    OidcSettings.CLIENT_ID + " needs the library com.nimbusds:oauth2-oidc-sdk on the class path");
        }
    }

    private static URI issuer(Map<String, String> given, Optional<String> ofListener) {
        Optional<String> own = Optional.ofNullable(given.get(OidcSettings.ISSUER));
        String allowed = "an address that begins with https:// or http://, without a password or a query";
        Optional<URI> address = own.or(() -> ofListener).flatMap(OidcKeys::address);
        if (address.isEmpty() && own.isPresent()) {
            throw SettingsException.wrong(OidcSettings.ISSUER, AddressText.ofMalformed(own.get()), allowed);
        }
        return address.orElseThrow(() -> SettingsException.about(
                OidcSettings.CLIENT_ID,
                "single sign-on needs the OpenID provider's issuer in " + OidcSettings.ISSUER
                        + " or sasl.oauthbearer.expected.issuer: " + allowed));
    }

    private static Optional<URI> address(String text) {
        try {
            return Optional.of(new URI(text.strip()))
                    .filter(address -> address.toString().matches("https?://[^/?#@]+(/[^?#]*)?"));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    private static String scope(String text) {
        return Stream.concat(Stream.of("openid"), Arrays.stream(text.split("[,\\s]+", -1)))
                .filter(scope -> !scope.isEmpty())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    private static Map<String, List<String>> parameters(String text) {
        Map<String, List<String>> parameters = new LinkedHashMap<>();
        for (String pair : text.isEmpty() ? List.<String>of() : List.of(text.split("&", -1))) {
            String[] parts = pair.strip().split("=", 2);
            if (!pair.strip().matches("[\\w.-]+=([^%]|%\\p{XDigit}{2})+") || OWN_PARAMETERS.contains(parts[0])) {
                throw SettingsException.wrong(
                        OidcSettings.PARAMETERS,
                        text,
                        "a query such as audience=kafka&prompt=login, without " + String.join(", ", OWN_PARAMETERS));
            }
            parameters.computeIfAbsent(parts[0], unused -> new ArrayList<>()).add(URLDecoder.decode(parts[1], UTF_8));
        }
        return parameters;
    }

    private static TokenKind token(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "access" -> TokenKind.ACCESS;
            case "id" -> TokenKind.ID;
            default -> throw SettingsException.wrong(OidcSettings.TOKEN, text, "access or id");
        };
    }

    private static IssuerTls tls(Map<String, String> given, Listener listener, URI issuer) {
        try {
            return new SaslSettingsReader(listener.name(), given, SecurityReader::issuerTls).issuerTls(issuer);
        } catch (WrongKeyException e) {
            throw SettingsException.about(e.key(), e.getMessage());
        }
    }
}
