package io.ottla.demo;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The options of {@code ottla demo}.
 *
 * @param bootstrap the broker's address; empty if the demo starts its own broker
 * @param ballsASecond the pace, or 0 for no pauses
 * @param sessionTimeoutMs the time after which a group notices that a member was killed
 * @param keep whether topics and groups stay after the demo
 * @param kind the demo that runs
 */
record DemoOptions(
        Optional<String> bootstrap,
        Afternoon afternoon,
        int ballsASecond,
        String prefix,
        int sessionTimeoutMs,
        boolean keep,
        Kind kind) {

    enum Kind {
        CRICKET,
        QUEUE,
        SURGE
    }

    /** The matches to play. */
    record Afternoon(int matches, int overs, long seed) {}

    static final String USAGE = """
        Usage: ottla demo [options]

        Sends cricket matches ball by ball through a broker, kills a consumer meanwhile, and checks at the end that
        order within every match held and nothing was lost.

          --queue                       another demo: competing workers pay, pack and send orders, with retries and a
                                        dead letter. It takes only the options for the broker, --prefix, --keep
                                        and --json
          --surge                       a third demo: Kafka Streams computes the prices of rides exactly once, on three
                                        nodes of which one is killed. It takes only --seed and --json
          --bootstrap-server HOST:PORT  the broker; by default, the demo starts one. --bootstrap is the same
          --profile NAME                the broker of this profile, which must have neither TLS nor a login
          --matches N                   the number of simultaneous matches, 1 to 4 (4)
          --overs N                     overs of an innings (5)
          --balls-a-second N            the pace, or 0 for no pauses (30)
          --seed N                      the seed for the matches or the drivers (1)
          --prefix TEXT                 a prefix for the names of topics and groups (none)
          --session-timeout-ms N        when a group notices a killed consumer (6000, or 3000 on the demo's own broker)
          --keep                        keep the topics and groups on a given broker
          --json                        prints the result as a JSON object, and all else to standard error
          --help                        this

        Exit codes: 0 all checks hold, 1 a check or the demo failed, 2 wrong option.
        """;

    private static final int OWN_BROKER_SESSION_MS = 3_000;
    private static final int ANY_BROKER_SESSION_MS = 6_000;

    /** @throws IllegalArgumentException with a message for the user */
    static DemoOptions parse(List<String> arguments) {
        Parser parser = new Parser(arguments);
        parser.takeAll();
        int usual = parser.bootstrap == null ? OWN_BROKER_SESSION_MS : ANY_BROKER_SESSION_MS;
        return new DemoOptions(
                Optional.ofNullable(parser.bootstrap),
                new Afternoon(parser.matches, parser.overs, parser.seed),
                parser.ballsASecond,
                parser.prefix,
                parser.sessionTimeoutMs == 0 ? usual : parser.sessionTimeoutMs,
                parser.keep,
                parser.kind);
    }

    private static final class Parser {
        private static final int OVERS_MAX = 50;
        private static final int PACE_MAX = 100_000;
        private static final int SESSION_MAX_MS = 60_000;

        private static final Pattern OPTION = Pattern.compile("--[a-z-]+");

        private static final Set<String> OF_QUEUE =
                Set.of("--queue", "--bootstrap-server", "--bootstrap", "--prefix", "--keep");

        private static final Set<String> OF_SURGE = Set.of("--surge", "--seed");

        private final Deque<String> left;
        private String bootstrap;
        private int matches = 4;
        private int overs = 5;
        private int ballsASecond = 30;
        private long seed = 1;
        private String prefix = "";
        private int sessionTimeoutMs;
        private boolean keep;
        private Kind kind = Kind.CRICKET;

        Parser(List<String> arguments) {
            left = new ArrayDeque<>(arguments);
        }

        void takeAll() {
            List<String> given = new ArrayList<>();
            while (!left.isEmpty()) {
                String option = nextOption();
                given.add(option);
                switch (option) {
                    case "--bootstrap-server", "--bootstrap" -> bootstrap = value(option);
                    case "--matches" -> matches = number(option, 1, 4);
                    case "--overs" -> overs = number(option, 1, OVERS_MAX);
                    case "--balls-a-second" -> ballsASecond = number(option, 0, PACE_MAX);
                    case "--seed" -> seed = number(option, 0, Integer.MAX_VALUE);
                    case "--prefix" -> prefix = value(option);
                    case "--session-timeout-ms" -> sessionTimeoutMs = number(option, 1_000, SESSION_MAX_MS);
                    case "--keep" -> keep = true;
                    case "--queue" -> kind = Kind.QUEUE;
                    case "--surge" -> kind = Kind.SURGE;
                    default -> throw new IllegalArgumentException("there is no option " + option + suggestion(option));
                }
            }
            if (given.contains("--surge")) {
                allowOnly(
                        OF_SURGE,
                        given,
                        " does not go with --surge, which starts its own nodes and takes only --seed and --json");
            } else if (given.contains("--queue")) {
                allowOnly(OF_QUEUE, given, " is for the cricket, and not for --queue");
            }
        }

        private static void allowOnly(Set<String> allowed, List<String> given, String refusal) {
            for (String option : given) {
                if (!allowed.contains(option)) {
                    throw new IllegalArgumentException(option + refusal);
                }
            }
        }

        /** Names the option of the help that has the most pairs of the typed letters, if it has more than half. */
        private static String suggestion(String typed) {
            String name = "-" + typed.replaceFirst("^-+", "");
            return OPTION.matcher(USAGE)
                    .results()
                    .map(MatchResult::group)
                    .max(Comparator.comparingLong(option -> sharedPairs(name, option)))
                    .filter(option -> 2 * sharedPairs(name, option) > name.length() - 1)
                    .map(option -> " (did you mean " + option + "?)")
                    .orElse("");
        }

        private static long sharedPairs(String typed, String option) {
            return IntStream.range(1, typed.length())
                    .filter(end -> option.contains(typed.substring(end - 1, end + 1)))
                    .count();
        }

        /** Takes {@code --option=value} as two arguments. */
        private String nextOption() {
            String[] parts = left.remove().split("=", 2);
            if (parts.length == 2) {
                left.addFirst(parts[1]);
            }
            return parts[0];
        }

        private String value(String option) {
            if (left.isEmpty()) {
                throw new IllegalArgumentException(option + " needs a value");
            }
            return left.remove();
        }

        private int number(String option, int min, int max) {
            String text = value(option);
            try {
                int number = Integer.parseInt(text);
                if (number >= min && number <= max) {
                    return number;
                }
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException(option + " needs a number, not " + text, e);
            }
            throw new IllegalArgumentException(option + " takes " + min + " to " + max + ", not " + text);
        }
    }
}
