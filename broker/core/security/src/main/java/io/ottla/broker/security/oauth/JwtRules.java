package io.ottla.broker.security.oauth;

import io.ottla.broker.text.LogText;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The claims that a token must have to name a user.
 *
 * @param issuer the only issuer that is believed; empty for any
 * @param audiences a token must be for one of them; empty for any
 * @param userClaim the claim with the user's name, usually {@code sub}
 * @param skewSeconds how much the clocks of the issuer and of this node may differ
 * @param groupsClaim the claim with the user's groups; empty if users have no groups
 */
public record JwtRules(
        Optional<String> issuer,
        List<String> audiences,
        String userClaim,
        int skewSeconds,
        Optional<String> groupsClaim) {
    private static final String KEY = "sasl.oauthbearer.";

    public JwtRules {
        audiences = List.copyOf(audiences);
    }

    /** Rules by which users have no groups. */
    public JwtRules(Optional<String> issuer, List<String> audiences, String userClaim, int skewSeconds) {
        this(issuer, audiences, userClaim, skewSeconds, Optional.empty());
    }

    TokenResult check(Map<String, Object> claims, long nowMs) {
        if (issuer.isPresent() && !issuer.get().equals(claims.get("iss"))) {
            return new TokenResult.Invalid(
                    "it is from another issuer",
                    found(claims, "iss") + ", but " + KEY + "expected.issuer is " + LogText.quoted(issuer.get()));
        }
        if (!audiences.isEmpty() && !isForThisCluster(claims.get("aud"))) {
            return new TokenResult.Invalid(
                    "it is for another audience",
                    found(claims, "aud") + ", but " + KEY + "expected.audience has "
                            + LogText.quoted(String.join(",", audiences)));
        }
        if (!(claims.get("exp") instanceof Number end) || !(claims.get("iat") instanceof Number begin)) {
            return new TokenResult.Invalid(
                    "it does not say when it was issued and when it ends",
                    found(claims, "iat") + " and " + found(claims, "exp") + ", but both must be numbers");
        }
        long skewMs = TimeUnit.SECONDS.toMillis(skewSeconds);
        long expiresMs = millis(end);
        if (expiresMs + skewMs <= nowMs) {
            return new TokenResult.Invalid("it has expired", "it ended at " + beside(expiresMs, nowMs));
        }
        Object notBefore = claims.getOrDefault("nbf", begin);
        if (!(notBefore instanceof Number valid)) {
            return new TokenResult.Invalid(
                    "it does not say when it begins", found(claims, "nbf") + ", but must be a number");
        }
        long beginsMs = Math.max(millis(valid), millis(begin));
        if (beginsMs - skewMs > nowMs) {
            return new TokenResult.Invalid("it is not valid yet", "it begins at " + beside(beginsMs, nowMs));
        }
        return claims.get(userClaim) instanceof String user && !user.isBlank()
                ? withGroups(new TokenResult.Valid(user, expiresMs), claims)
                : new TokenResult.Invalid(
                        "it names no user",
                        found(claims, userClaim) + "; " + KEY + "sub.claim.name must name a text among "
                                + LogText.quoted(claims.keySet()));
    }

    private TokenResult withGroups(TokenResult.Valid user, Map<String, Object> claims) {
        return groupsClaim.isPresent() ? GroupsClaim.addTo(user, claims, groupsClaim.get()) : user;
    }

    private static String found(Map<String, Object> claims, String name) {
        return "its claim " + name + " is " + LogText.quoted(claims.get(name));
    }

    /** Shows a token's time beside that of this node. */
    private String beside(long tokenMs, long nowMs) {
        return Instant.ofEpochMilli(tokenMs) + ", this node's clock says " + Instant.ofEpochMilli(nowMs) + ", and "
                + KEY + "clock.skew.seconds is " + skewSeconds;
    }

    private boolean isForThisCluster(Object audience) {
        return audience instanceof List<?> several
                ? audiences.stream().anyMatch(several::contains)
                : audience instanceof String one && audiences.contains(one);
    }

    /** Converts seconds to milliseconds. The limit avoids an overflow in later sums. */
    static long millis(Number seconds) {
        return (long) Math.clamp(seconds.doubleValue() * 1000, 0, Long.MAX_VALUE / 4.0);
    }
}
