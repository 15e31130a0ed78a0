package io.ottla.broker.mirror.keep;

import io.ottla.broker.observe.status.Names;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.transfer.stock.Gap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sorts the settings of the source's topics, and notes those that their mirrors cannot get. */
final class SourceSettings {
    private static final String FLUSH = "flush.messages";

    private SourceSettings() {}

    /** Returns the settings for each mirror. Leaves out the topics whose settings cannot be read. */
    static Map<String, Map<String, String>> sort(Round round, List<Reply<Configs.Described>> described) {
        Map<String, Map<String, String>> settings = new TreeMap<>();
        Map<String, List<String>> topicsByLocalKey = new TreeMap<>();
        List<String> lessDurable = new ArrayList<>();
        for (var reply : described) {
            String topic = reply.value().resource().name();
            if (!reply.isOk()) {
                round.failed(reply, unread(topic, reply));
                continue;
            }
            CopiedSettings sorted = CopiedSettings.of(reply.value());
            settings.put(topic, sorted.copied());
            if (!sorted.copied().containsKey(FLUSH)
                    && "1".equals(reply.value().values().get(FLUSH))
                    && round.view.settingsOf(topic).log().flushes().messages() > 1) {
                lessDurable.add(topic);
            }
            sorted.dropped().forEach((key, value) -> round.findings.lack(dropped(topic, key, value)));
            sorted.local()
                    .forEach(key -> topicsByLocalKey
                            .computeIfAbsent(key, any -> new ArrayList<>())
                            .add(topic));
        }
        topicsByLocalKey.forEach((key, own) -> round.findings.remark(
                own,
                "the setting " + key + " concerns the source's brokers, and is not copied for " + Names.shown(own)));
        noteLessDurable(round, lessDurable);
        return settings;
    }

    /** The default is not copied: it suits one site's disks and power, and a copy would leave out the internal topics. */
    private static void noteLessDurable(Round round, List<String> topics) {
        if (!topics.isEmpty()) {
            round.findings.remark(
                    topics,
                    "the source flushes each record, but here a power failure of all nodes may lose the newest records of "
                            + Names.shown(topics) + ". Set log.flush.interval.messages=1 for the brokers here");
        }
    }

    private static Gap unread(String topic, Reply<?> reply) {
        return Gap.Kind.TOPIC_SETTINGS.gap(
                topic,
                List.of(topic),
                "cannot read the settings of " + topic + " at the source: " + reply.reason(),
                "At the source, give the brokers' user DescribeConfigs on the topic.");
    }

    private static Gap dropped(String topic, String key, String value) {
        return Gap.Kind.SETTING.gap(
                key,
                List.of(topic),
                "the setting " + key + "=" + value + " of " + topic
                        + " is not copied, since Ottla has no such key or value",
                "Remove the setting at the source, once no application relies on it.");
    }
}
