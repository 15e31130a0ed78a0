package io.ottla.broker.console.oidc;

import io.ottla.broker.security.oauth.IssuerTls;
import io.ottla.controller.configdef.Secret;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * The console's account at an OpenID provider.
 *
 * @param issuer the address below which this node finds the provider's discovery document. The provider's name is either
 *     this address, or the issuer that the listener expects
 * @param clientSecret not set for a public client
 * @param scope scopes with blanks between them, among them {@code openid}
 * @param parameters further parameters of the authorization request, such as {@code audience}
 * @param token the token that the console shows to the brokers
 * @param skewSeconds how much the clocks of the provider and of this node may differ
 */
public record OidcSettings(
        URI issuer,
        String clientId,
        Secret clientSecret,
        String scope,
        Map<String, List<String>> parameters,
        TokenKind token,
        IssuerTls tls,
        int skewSeconds) {
    public static final String PREFIX = "ottla.console.oidc.";
    public static final String ISSUER = PREFIX + "issuer";
    public static final String CLIENT_ID = PREFIX + "client.id";
    public static final String CLIENT_SECRET = PREFIX + "client.secret";
    public static final String SCOPE = PREFIX + "scope";
    public static final String PARAMETERS = PREFIX + "parameters";
    public static final String TOKEN = PREFIX + "token";

    /** Some providers give opaque access tokens, which a broker cannot check. Their ID token can name the user. */
    public enum TokenKind {
        ACCESS,
        ID
    }
}
