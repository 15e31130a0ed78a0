package io.ottla.broker.security.sasl;

import io.ottla.broker.security.hardening.HardeningProperty;
import io.ottla.broker.security.oauth.AddressText;
import io.ottla.broker.security.oauth.IssuerTls;
import io.ottla.broker.security.oauth.JwtRules;
import io.ottla.broker.security.oauth.TokenSettings;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Reads the settings for the OAUTHBEARER tokens that a listener accepts. By default, a token needs a signature, an
 * issuer and an audience.
 */
final class OauthSettingsReader {
    /** Kafka's classes that check tokens. They only serve as names, and are never loaded. */
    private static final Set<String> SIGNED = Set.of(
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler",
            "org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerValidatorCallbackHandler");

    private static final String UNSIGNED = "org.apache.kafka.common.security.oauthbearer.internals.unsecured"
            + ".OAuthBearerUnsecuredValidatorCallbackHandler";

    /**
     * The allowed values of {@link #VALIDATOR}: Kafka's classes whose checks Ottla has. Any other class could refuse
     * tokens that Ottla accepts.
     */
    private static final Set<String> VALIDATORS = Set.of(
            "org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator",
            "org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator");

    private static final String VALIDATOR = "sasl.oauthbearer.jwt.validator.class";
    private static final String KEYS = "sasl.oauthbearer.jwks.endpoint.url";
    private static final String PREFIX = "sasl.oauthbearer.";

    /** The beginnings of login options by which other software checks tokens, or which belong in the settings. */
    private static final List<String> OTHER_CHECKS = List.of(
            "unsecuredValidatorRequiredScope",
            "oauth.",
            "publicKeyPath",
            "sasl.oauthbearer.expected.",
            "sasl.oauthbearer.sub.");

    private static final String USER_OPTION = "unsecuredValidatorPrincipalClaimName";
    private static final String SKEW_OPTION = "unsecuredValidatorAllowableClockSkewMs";

    private final SaslSettingsReader sasl;
    private final MechanismModules modules;

    OauthSettingsReader(SaslSettingsReader sasl) {
        this.sasl = sasl;
        this.modules = sasl.modules(SaslMechanism.OAUTHBEARER);
    }

    /** Tells if a callback handler stands for checks that Ottla has. */
    static boolean isKnown(String handler) {
        return SIGNED.contains(handler) || handler.equals(UNSIGNED);
    }

    /** @param handler the class that checks tokens in Kafka; empty if none is set */
    TokenSettings read(String handler) {
        boolean isSigned = !handler.equals(UNSIGNED);
        checkOptions();
        Object validator = sasl.value(VALIDATOR);
        if (!VALIDATORS.contains(validator)) {
            throw sasl.wrongValue(VALIDATOR, validator, "not set, since validators cannot be loaded");
        }
        Optional<URI> address = isSigned ? Optional.of(address(KEYS, keySet())) : Optional.empty();
        Optional<String> issuer = text("expected.issuer");
        List<String> audiences = ((List<?>) sasl.value(PREFIX + "expected.audience"))
                .stream().map(Object::toString).toList();
        if (isSigned) {
            check(issuer.isPresent(), "issuer", "the issuer of the tokens");
            check(!audiences.isEmpty(), "audience", "the audience of tokens for this cluster");
        }
        return new TokenSettings(
                address,
                address.map(sasl::issuerTls).orElse(IssuerTls.OF_JAVA),
                new JwtRules(
                        issuer,
                        audiences,
                        unsignedOption(USER_OPTION, handler)
                                .or(() -> text("sub.claim.name"))
                                .orElse("sub"),
                        skewSeconds(handler),
                        sasl.groupsClaim()),
                positive("jwks.endpoint.refresh.ms", 1),
                positive("jwks.endpoint.retry.backoff.max.ms", 1));
    }

    private void checkOptions() {
        modules.joined().options().forEach((option, value) -> {
            if (!value.isBlank() && OTHER_CHECKS.stream().anyMatch(option::startsWith)) {
                throw modules.wrongOption(
                        option,
                        "only the settings " + PREFIX + "* say which tokens are accepted; use them, and remove it");
            }
        });
    }

    /** An option of Kafka's default handler. As in Kafka, it does not count if the settings name another handler. */
    private Optional<String> unsignedOption(String name, String handler) {
        return modules.optionOfAny(name)
                .map(String::strip)
                .filter(value -> !value.isEmpty() && !SIGNED.contains(handler));
    }

    private int skewSeconds(String handler) {
        Optional<String> skewMs = unsignedOption(SKEW_OPTION, handler);
        if (skewMs.isEmpty()) {
            return Math.toIntExact(positive("clock.skew.seconds", 0));
        }
        if (!skewMs.get().matches("\\d{1,10}")) {
            throw modules.wrongOption(SKEW_OPTION, "it must be a number of milliseconds");
        }
        return Math.toIntExact(TimeUnit.MILLISECONDS.toSeconds(Long.parseLong(skewMs.get())));
    }

    private String keySet() {
        return text("jwks.endpoint.url")
                .orElseThrow(() -> new WrongKeyException(
                        "",
                        "nobody could log in by OAUTHBEARER: set " + KEYS
                                + " to the https or file address of the issuer's public keys"));
    }

    /** Reads {@code text} as an https, http or file address. Error messages leave out a password in the address. */
    URI address(String key, String text) {
        String shown = AddressText.ofMalformed(text);
        if (HardeningProperty.OAUTH_URLS.forbids(text)) {
            throw sasl.wrongValue(key, shown, "the addresses in -D" + HardeningProperty.OAUTH_URLS.propertyName());
        }
        try {
            URI address = new URI(text);
            String scheme = address.getScheme() == null ? "" : address.getScheme();
            // For a file on another host, Java would ask that host by FTP.
            boolean isLocal =
                    address.getAuthority() == null || address.getAuthority().equalsIgnoreCase("localhost");
            boolean isFile = scheme.equals("file") && address.getPath() != null && isLocal;
            if (isFile && !Files.isReadable(Path.of(address.getPath()))) {
                throw sasl.wrongValue(key, shown, "a file that can be read");
            }
            if (isFile || ((scheme.equals("https") || scheme.equals("http")) && address.getHost() != null)) {
                return address;
            }
        } catch (URISyntaxException e) {
            // Refused below, as other texts are.
        }
        throw sasl.wrongValue(key, shown, "an address that begins with https://, http:// or file:///");
    }

    private void check(boolean isSet, String claim, String meaning) {
        String leave = PREFIX + "allow.unverified." + claim;
        if (!isSet && !(Boolean) sasl.value(leave)) {
            throw new WrongKeyException(
                    "",
                    "OAUTHBEARER needs " + PREFIX + "expected." + claim + " (" + meaning + "), or " + leave + "=true");
        }
    }

    private Optional<String> text(String name) {
        return Optional.ofNullable((String) sasl.value(PREFIX + name))
                .map(String::strip)
                .filter(text -> !text.isEmpty());
    }

    private long positive(String name, long least) {
        long number = ((Number) sasl.value(PREFIX + name)).longValue();
        if (number < least) {
            throw sasl.wrongValue(PREFIX + name, number, least + " or more");
        }
        return number;
    }
}
