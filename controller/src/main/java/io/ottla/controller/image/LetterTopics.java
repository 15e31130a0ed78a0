package io.ottla.controller.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.NavigableSet;
import java.util.Optional;

/**
 * Names the topics for the dead letters of share groups that name no topic. Each source topic has its own, so that its
 * letters can have its readers. The name alone tells the source, and so still does in a mirror or after a restore.
 *
 * <p>The letters of {@code jobs} go to {@code dlq.of.jobs}. Where that name is too long, or collides with another, they
 * go to {@code dlq.of-HASH.jobs}, cut to the longest name. A subscription to {@code jobs.*} matches neither.
 */
public final class LetterTopics {
    private static final String PLAIN = "dlq.of.";
    private static final String HASHED = "dlq.of-";
    private static final int HASH_DIGITS = 24;
    private static final int HASH_END = HASHED.length() + HASH_DIGITS;
    private static final int LENGTH_MAX = 249;

    private LetterTopics() {}

    /** Returns the topic for the letters of {@code source}. It may not exist yet. */
    public static String of(String source, TopicsImage topics) {
        String plain = PLAIN + source;
        boolean fits = plain.length() <= LENGTH_MAX
                && topics.collidingWith(plain).stream().allMatch(plain::equals);
        return fits ? plain : hashed(source);
    }

    /** Tells if a topic of this name is for the letters of another. */
    public static boolean includes(String topic) {
        if (topic.startsWith(HASHED)) {
            return topic.length() > HASH_END
                    && topic.charAt(HASH_END) == '.'
                    && topic.substring(HASHED.length(), HASH_END).chars().allMatch(HexFormat::isHexDigit);
        }
        return topic.startsWith(PLAIN) && topic.length() <= LENGTH_MAX;
    }

    /** Like the other {@code sourceOf}, but empty for a name with a hash that no topic has, since clients can make up any. */
    public static Optional<String> sourceOf(String topic, TopicsImage topics) {
        return sourceOf(
                topic,
                topics.topic(topic) == null
                        ? Collections.emptyNavigableSet()
                        : topics.byName().navigableKeySet());
    }

    /**
     * Returns the source of a topic that this class {@link #includes}.
     *
     * @param names the topics among which to look for the source of a name with a hash
     */
    public static Optional<String> sourceOf(String topic, NavigableSet<String> names) {
        if (topic.startsWith(PLAIN)) {
            return Optional.of(topic.substring(PLAIN.length()));
        }
        String start = topic.substring(HASH_END + 1);
        return names.tailSet(start).stream()
                .takeWhile(name -> name.startsWith(start))
                .filter(name -> hashed(name).equals(topic))
                .findFirst();
    }

    private static String hashed(String source) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(source.getBytes(UTF_8));
            String name = HASHED + HexFormat.of().formatHex(hash, 0, HASH_DIGITS / 2) + "." + source;
            return name.substring(0, Math.min(name.length(), LENGTH_MAX));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
