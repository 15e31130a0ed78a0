package io.ottla.broker.net.http;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the target of a request as clients write it. Browsers and curl leave characters such as {@code |} unescaped, and
 * a client whose base URL ends with a slash asks for {@code //subjects}. Pure.
 */
final class RequestTarget {
    /** A client may name the scheme and the host before the path, as it does for a proxy. */
    private static final Pattern START = Pattern.compile("(?i)(https?://[^/?#]*)?/+");

    private static final String UNESCAPED = "\"<>[\\]^`{|}";

    private RequestTarget() {}

    /** @param text has a character for each byte */
    static URI parse(String text) throws HttpRefusal {
        Matcher start = START.matcher(text);
        if (!start.lookingAt()) {
            throw new HttpRefusal(HttpRefusal.NOT_FOUND, "a path begins with a slash");
        }
        StringBuilder uri = new StringBuilder(start.group(1) == null ? "" : start.group(1)).append('/');
        for (int i = start.end(); i < text.length(); i++) {
            char next = text.charAt(i);
            if (next > Byte.MAX_VALUE || UNESCAPED.indexOf(next) >= 0) {
                uri.append('%').append(HexFormat.of().toHexDigits((byte) next));
            } else {
                uri.append(next);
            }
        }
        try {
            return new URI(uri.toString());
        } catch (URISyntaxException e) {
            throw new HttpRefusal(HttpRefusal.MALFORMED, "the request's target is not a valid URI");
        }
    }
}
