package io.ottla.broker.data.zone;

import io.ottla.broker.net.ClientSoftware;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The client libraries that are known to return to the leader when their follower dies or refuses connections. Others
 * keep asking that follower for 5 to 30 minutes, and no broker can call them back.
 *
 * <p>Add a library only if it passes {@code LostFollowerTest}, both in the oldest version named here and in the newest.
 */
public final class ReturningClients {
    private static final String JAVA = "apache-kafka-java";
    private static final int[] OLDEST_JAVA = {3, 4, 0};

    /** Confluent's builds of the Java client have their own numbers. For example, 6.2.0-ccs is Kafka's 2.8. */
    private static final int[] OLDEST_JAVA_OF_CONFLUENT = {7, 4, 0};

    /** Earlier versions return from 2.1 on, but a seek to the start or end may make them ask the follower without end. */
    private static final int[] OLDEST_LIBRDKAFKA = {2, 6, 1};

    /** These give librdkafka's version as their own. */
    private static final Set<String> LIBRDKAFKA = Set.of("librdkafka", "confluent-kafka-go", "confluent-kafka-dotnet");

    private static final String NUMBERS = "(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})";
    private static final Pattern AT_START = Pattern.compile(NUMBERS);

    /** Other bindings append librdkafka's version to their own, as in 2.14.0-rdkafka-2.16.0. */
    private static final Pattern APPENDED = Pattern.compile(".*rdkafka-v?" + NUMBERS);

    private ReturningClients() {}

    public static boolean include(ClientSoftware software) {
        String version = software.version();
        if (software.name().equals(JAVA)) {
            boolean isOfConfluent = version.endsWith("-ccs") || version.endsWith("-ce");
            return isAtLeast(AT_START.matcher(version), isOfConfluent ? OLDEST_JAVA_OF_CONFLUENT : OLDEST_JAVA);
        }
        if (version.contains("rdkafka")) {
            return isAtLeast(APPENDED.matcher(version), OLDEST_LIBRDKAFKA);
        }
        return LIBRDKAFKA.contains(software.name()) && isAtLeast(AT_START.matcher(version), OLDEST_LIBRDKAFKA);
    }

    private static boolean isAtLeast(Matcher version, int[] oldest) {
        if (!version.lookingAt()) {
            return false;
        }
        int[] numbers = new int[oldest.length];
        Arrays.setAll(numbers, index -> Integer.parseInt(version.group(index + 1)));
        return Arrays.compare(numbers, oldest) >= 0;
    }
}
