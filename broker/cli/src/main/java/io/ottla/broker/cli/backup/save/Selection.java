package io.ottla.broker.cli.backup.save;

import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.text.ShellWord;
import io.ottla.controller.configdef.BoundedPattern;
import java.util.Collection;
import java.util.Set;

/**
 * The user's choice of what a backup has.
 *
 * @param topics for whole names, like {@code excluded} and {@code groups}
 * @param accepted the gaps of which the cluster is not to warn
 */
public record Selection(BoundedPattern topics, BoundedPattern excluded, BoundedPattern groups, Set<String> accepted) {
    public static final Selection ALL =
            new Selection(BoundedPattern.of(".*"), BoundedPattern.of(""), BoundedPattern.of(".*"), Set.of());

    /** Each gap repeats its advice, so that names no more topics. */
    private static final int NAMED_MAX = 20;

    boolean has(String topic) {
        return topics.test(topic) && !excludes(topic);
    }

    boolean hasGroup(String id) {
        return !id.equals(BackupMark.GROUP) && (hasAllGroups() || groups.test(id));
    }

    /** The id of a group may have a line break, which the dot does not match. */
    private boolean hasAllGroups() {
        return groups.text().equals(".*");
    }

    boolean excludes(String topic) {
        return excluded.test(topic);
    }

    String adviceToAdd(Collection<String> names) {
        if (names.size() > NAMED_MAX || names.stream().anyMatch(this::excludes)) {
            return "Change --topics and --exclude, so that such a topic is saved too.";
        }
        return "Run the command with: --topics "
                + ShellWord.of(topics.text() + "|" + String.join("|", names).replace(".", "[.]"));
    }
}
