package io.ottla.broker.console.oidc;

/** Thrown when the OpenID provider gives no usable tokens. The message has no secret, and the user may see it. */
final class ProviderException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean isLasting;

    private ProviderException(String message, boolean isLasting) {
        super(message, null, false, false);
        this.isLasting = isLasting;
    }

    /** The provider has refused the request, or the console refuses the provider's tokens. */
    static ProviderException refused(String message) {
        return new ProviderException(message, true);
    }

    /** The provider is down, slow or overloaded, or something else responds in its place. */
    static ProviderException unavailable(String message) {
        return new ProviderException(message, false);
    }

    /** True if the same request would fail again. */
    boolean isLasting() {
        return isLasting;
    }
}
