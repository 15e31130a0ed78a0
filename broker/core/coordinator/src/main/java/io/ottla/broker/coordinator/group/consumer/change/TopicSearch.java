package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupCommand.Caller;
import io.ottla.broker.coordinator.group.part.TopicsView;
import io.ottla.broker.coordinator.regex.RegexQueue;
import io.ottla.broker.coordinator.regex.RegexSearch;
import io.ottla.broker.coordinator.runtime.Effect;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The effect that matches a group's regular expressions against all topics, outside the coordinator's shard.
 *
 * @param mayDescribe tells if the caller may see a topic. It must not read the coordinator's state
 */
public record TopicSearch(
        String groupId, List<String> regexes, TopicsView topics, Caller caller, BiPredicate<Caller, String> mayDescribe)
        implements Effect {
    private static final Logger LOG = LoggerFactory.getLogger(TopicSearch.class);

    /** @param tell takes the result to the coordinator */
    public void carryOut(RegexQueue queue, Consumer<GroupCommand> tell) {
        var search = new RegexSearch(caller.sender(), Optional.of(groupId), regexes, topics.names());
        queue.submit(search, new RegexSearch.Listener() {
            @Override
            public void found(Map<String, RegexSearch.Found> byRegex) {
                caller.visibleTopics().elsewhere().orElse(Runnable::run).execute(() -> tell.accept(visible(byRegex)));
            }

            @Override
            public void dropped() {
                // The group's next heartbeat asks again.
            }
        });
    }

    private RegexLookups.Matches visible(Map<String, RegexSearch.Found> byRegex) {
        Map<String, SortedSet<String>> visible = new HashMap<>();
        byRegex.forEach((regex, found) -> {
            // For example, a valid expression can need too much stack for a match.
            found.failure()
                    .ifPresent(reason -> LOG.warn(
                            "A consumer group's regular expression of {} characters misses topics, since it failed: {}",
                            regex.length(),
                            reason));
            SortedSet<String> names = new TreeSet<>(found.names());
            names.removeIf(topic -> !mayDescribe.test(caller, topic));
            visible.put(regex, names);
        });
        return new RegexLookups.Matches(groupId, visible, topics.version());
    }
}
