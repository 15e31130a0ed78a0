package io.ottla.broker.security.oauth;

import java.net.URI;
import java.util.regex.Pattern;

/** Shows addresses in messages without the secrets that they may have. */
public final class AddressText {
    /** The user and password at the beginning of an address. */
    private static final Pattern LOGIN = Pattern.compile("//[^/?#\\s]*@");

    private static final Pattern QUERY = Pattern.compile("[?#].*", Pattern.DOTALL);

    private AddressText() {}

    /** The text of an address, or of an exception that may name it, without a user and password. */
    public static String withoutLogin(Object text) {
        return LOGIN.matcher(text.toString()).replaceAll("//");
    }

    /** Like {@link #withoutSecrets}, for a text that may lack its scheme, or have any character in its password. */
    public static String ofMalformed(String text) {
        return QUERY.matcher(text.replaceFirst("(?s)^(\\W*\\w+://)?.*@", "$1")).replaceAll("");
    }

    /** The text of an address without a user, password and query. */
    public static String withoutSecrets(URI address) {
        return QUERY.matcher(withoutLogin(address)).replaceAll("");
    }
}
