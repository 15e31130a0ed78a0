package io.ottla.storage.budget;

import java.util.regex.Pattern;

/**
 * The client that is charged for a request, wherever clients get shares. All clients of one user are one sender.
 * Clients without a login are told apart by address and client id.
 *
 * <p>A client can take a new client id for each request, and Java's clients do so by default, as in {@code
 * adminclient-17}. So shares are divided among origins first, and then among the client ids of one origin.
 *
 * @param origin the user, as in {@code User:alice}, or else the client's address
 * @param clientId empty for a user
 */
public record Sender(String origin, String clientId) {
    /** A client id can have 32 KB. Its beginning is enough to tell clients apart. */
    private static final int CLIENT_ID_LENGTH_MAX = 200;

    /** A token can name a user with 300 KB, and a sender may outlive its connection. */
    private static final int USER_LENGTH_MAX = 1_000;

    /** In the id of a {@link #family}, this stands for the words that vary. */
    static final String ANY = "*";

    /** Knows the sender of a request, and names it only when it is asked. Most requests add no state. */
    public interface Source {
        Sender sender();
    }

    public static Sender ofUser(String principal) {
        return new Sender(principal.substring(0, Math.min(principal.length(), USER_LENGTH_MAX)), "");
    }

    /** A topic's settings decide how many segments it has, so the topic holds them, and no client. */
    public static Sender ofTopic(String name) {
        return new Sender("topic " + name, "");
    }

    public static Sender withoutLogin(String address, String clientId) {
        return new Sender(address, clientId.substring(0, Math.min(clientId.length(), CLIENT_ID_LENGTH_MAX)));
    }

    /**
     * This sender with {@code *} for each run of numbers in its client id. So {@code consumer-job-17-4} and {@code
     * consumer-job-18-5} both become {@code consumer-job-*}. A word with a digit counts as a number, and so does a part
     * of a UUID.
     */
    Sender family() {
        return new Sender(origin, Numbers.RUN.matcher(clientId).replaceAll(ANY));
    }

    /** Compiled on first use. */
    private static final class Numbers {
        private static final String ONE = "(?:[a-zA-Z]*+\\d\\p{Alnum}*+|\\p{XDigit}{4,}+(?!\\p{Alnum}))";
        private static final Pattern RUN = Pattern.compile("(?<!\\p{Alnum})" + ONE + "(?:\\P{Alnum}" + ONE + ")*+");
    }

    /** The form for messages: {@code User:alice}, or {@code client billing at 10.0.0.7}. */
    @Override
    public String toString() {
        String name = clientId.isEmpty() ? origin : "client " + clientId + " at " + origin;
        return name.replaceAll("\\p{Cc}", "?");
    }
}
