package io.ottla.broker.console.request;

import java.util.regex.Pattern;

/** The part of the console's memory that a request takes while it is in progress. */
public enum Weight {
    PAGE(1),

    /** Messages, the texts of schemas and the bodies of POSTs, may take some tens of megabytes. */
    LARGE(10),

    /** A search for hot keys, or a step through a whole topic. It fits into the reserve of the turns. */
    SEARCH(Weight.TOTAL / 4);

    /** The highest sum of the requests in progress. */
    public static final int TOTAL = 80;

    /** The whole path has to match, since a topic or group can have the name "messages", too. */
    private static final Pattern MESSAGES = Pattern.compile("/[a-z]+/topics/[^/]+/messages");

    private static final Pattern SCHEMA = Pattern.compile("/[a-z]+/subjects/[^/]+/schema");

    private static final Pattern SEARCHES = Pattern.compile("/[a-z]+/(hot|topics/[^/]*/(hot|search|letters))");

    private final int units;

    Weight(int units) {
        this.units = units;
    }

    /** @param path as sent */
    public static Weight of(String method, String path) {
        if (SEARCHES.matcher(path).matches()) {
            return SEARCH;
        }
        return method.equals("POST")
                        || isOfMessages(path)
                        || SCHEMA.matcher(path).matches()
                ? LARGE
                : PAGE;
    }

    static boolean isOfMessages(String path) {
        return MESSAGES.matcher(path).matches();
    }

    public int units() {
        return units;
    }
}
