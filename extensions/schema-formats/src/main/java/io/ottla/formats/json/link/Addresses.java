package io.ottla.formats.json.link;

import io.ottla.registry.format.TooLargeException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Resolves addresses as RFC 3986 does. Unlike {@code URI}, it takes any characters, such as those of a subject's name. */
final class Addresses {
    private static final int LENGTH_MAX = 1_000;

    /** The scheme, the authority, the path and the query. Each text matches. */
    private static final Pattern PARTS = Pattern.compile("([a-zA-Z][\\w+.-]*:|)(//[^/?]*|)([^?]*)(.*)", Pattern.DOTALL);

    private Addresses() {}

    static String withoutFragment(String address) {
        int hash = address.indexOf('#');
        return hash < 0 ? address : address.substring(0, hash);
    }

    static String fragmentOf(String address) {
        int hash = address.indexOf('#');
        return hash < 0 ? "" : address.substring(hash + 1);
    }

    /** Undoes percent-encoding. A text that is not well encoded stays as it is. */
    static String decoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return text;
        }
    }

    /** Neither address has a fragment. */
    static String resolve(String base, String reference) {
        if (reference.isEmpty()) {
            return base;
        }
        Matcher from = partsOf(base);
        Matcher to = partsOf(reference);
        String path = to.group(3);
        String origin;
        if (!to.group(1).isEmpty()) {
            origin = to.group(1) + to.group(2);
        } else if (!to.group(2).isEmpty()) {
            origin = from.group(1) + to.group(2);
        } else {
            origin = from.group(1) + from.group(2);
            path = path.startsWith("/") ? path : merged(from, path);
        }
        return origin + withoutDots(path) + to.group(4);
    }

    private static String merged(Matcher base, String path) {
        String basePath = base.group(3).isEmpty() && !base.group(2).isEmpty() ? "/" : base.group(3);
        return path.isEmpty() ? basePath : basePath.substring(0, basePath.lastIndexOf('/') + 1) + path;
    }

    private static Matcher partsOf(String address) {
        Matcher parts = PARTS.matcher(address);
        if (address.length() > LENGTH_MAX || !parts.matches()) {
            throw new TooLargeException("The schema has an address of more than " + LENGTH_MAX + " characters.");
        }
        return parts;
    }

    /** A ".." above the start stays, so that the imports "../a.json" and "a.json" differ. */
    private static String withoutDots(String path) {
        Deque<String> kept = new ArrayDeque<>();
        for (String segment : path.split("/", -1)) {
            boolean canGoUp = !kept.isEmpty()
                    && !kept.getLast().isEmpty()
                    && !kept.getLast().equals("..");
            if (segment.equals("..") && canGoUp) {
                kept.removeLast();
            } else if (!segment.equals(".")) {
                kept.add(segment);
            }
        }
        return String.join("/", kept);
    }
}
