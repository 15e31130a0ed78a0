package io.ottla.broker.console.request;

/** Tells if a request wants its message encoded. A node without a registry has to refuse it. */
public final class EncodingParameters {
    private EncodingParameters() {}

    public static boolean areIn(Query query) throws Refusal {
        return query.flag("encode") || choose(query, "key") || choose(query, "value");
    }

    /** Tells if the request chooses the schema of a part, which is {@code key} or {@code value}. */
    public static boolean choose(Query query, String part) {
        return query.has(part + "Subject") || query.has(part + "Version") || query.has(part + "Message");
    }
}
