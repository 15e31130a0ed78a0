package io.ottla.broker.mirror.keep;

import io.ottla.broker.peer.client.WaitingRecords;
import io.ottla.broker.text.Names;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A leader at the source that hides the records of delayed topics until they are due.
 *
 * @param sentence names the topics, and the remedy
 */
record HiddenWaits(WaitingRecords.Grant grant, String sentence) {
    /** Asks the source's leaders of these delayed topics, and returns the first that hides their records. */
    static Optional<HiddenWaits> find(Round round, Collection<String> topics) throws IOException {
        var logs = round.sourceTopics().stream()
                .filter(topic ->
                        topics.contains(topic.name()) && !topic.topicId().isZero())
                .map(topic -> TopicLogs.atSource(round, topic));
        for (var led : TopicLogs.byLeader(logs).entrySet()) {
            WaitingRecords.Grant grant = WaitingRecords.grantAt(round.source, led.getKey());
            if (grant != WaitingRecords.Grant.GIVEN) {
                List<String> names = led.getValue().keySet().stream()
                        .map(name -> name.topic())
                        .distinct()
                        .toList();
                return Optional.of(new HiddenWaits(
                        grant,
                        "the source hides the records of " + Names.shown(names)
                                + " that are not yet due, so a failover would lose them. "
                                + grant.advice("the brokers' user at the source")));
            }
        }
        return Optional.empty();
    }
}
