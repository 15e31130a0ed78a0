package io.ottla.registry.rest;

/**
 * An HTTP request. Path and query are as the client sent them, since a subject may contain an encoded slash.
 *
 * @param rawQuery empty if there is none
 */
public record Request(String method, String rawPath, String rawQuery, String body) {

    /** @param target the path, with a query if there is one */
    public static Request of(String method, String target, String body) {
        String[] parts = target.split("[?]", 2);
        return new Request(method, parts[0], parts.length > 1 ? parts[1] : "", body);
    }
}
