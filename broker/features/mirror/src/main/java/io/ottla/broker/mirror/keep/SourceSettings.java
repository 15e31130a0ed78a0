package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.transfer.CopiedSettings;
import io.ottla.broker.mirror.transfer.Redpanda;
import io.ottla.broker.mirror.transfer.SourceReader;
import io.ottla.broker.mirror.transfer.SourceTopic;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.Names;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.TopicKeyTable;
import io.ottla.controller.configdef.TopicKeyTable.Way;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sorts the settings of the source's topics, and notes those that their mirrors cannot get. */
final class SourceSettings {
    private final Round round;
    private final Map<String, Map<String, String>> settings = new TreeMap<>();
    private final Map<Remark, List<String>> remarks = new LinkedHashMap<>();
    private final Map<String, String> defaultsHere;
    private final List<String> untold = new ArrayList<>();

    /** The topics for which only the source acknowledges a write after an fsync. */
    private final List<String> unflushed = new ArrayList<>();

    /** The words before and after the names of the topics. */
    private record Remark(String before, String after) {}

    SourceSettings(Round round) {
        this.round = round;
        this.defaultsHere = round.view.brokerConfigs().topicValues(Map.of()).texts();
    }

    /** Without an agreement, a mirror keeps its value. A new one takes the told policy, which explains gaps to its copier. */
    static CopiedSettings sorted(Round round, SourceTopic topic) {
        Map<String, String> former = new TreeMap<>(round.view.image().configs().ofTopic(topic.name()));
        former.computeIfAbsent("cleanup.policy", topic.defaults()::get);
        return topic.sorted(Way.MIRROR, former);
    }

    /** Returns the settings for each mirror. Leaves out the topics whose settings cannot be read. */
    Map<String, Map<String, String>> read(Collection<String> names) throws IOException {
        round.reader().topics(names, this::take);
        remarks.forEach(
                (words, topics) -> round.findings.remark(topics, words.before() + Names.shown(topics) + words.after()));
        if (!untold.isEmpty()) {
            round.findings.lack(
                    Gap.Kind.UNCHECKED.gap(
                            "",
                            untold,
                            "the source does not tell the settings of its topics, so these mirrors begin without retention and compaction: "
                                    + Names.shown(untold),
                            "Set retention.ms, cleanup.policy and max.message.bytes on these topics here, and then accept this gap."));
        }
        if (!unflushed.isEmpty()) {
            round.findings.lack(
                    Gap.Kind.FSYNC.gap(
                            "",
                            unflushed,
                            "Redpanda acknowledges acks=all only after an fsync on most replicas, and this cluster waits at most for the leader's, so a power failure with the loss of a disk could lose acknowledged records of "
                                    + Names.shown(unflushed),
                            "Set flush.messages=1 on these topics, or make that the default. Run: ottla configs --alter --entity-type brokers --entity-default --add-config log.flush.interval.messages=1"));
        }
        return settings;
    }

    private void take(Reply<SourceTopic> reply) {
        String topic = reply.value().name();
        if (!reply.isOk()) {
            round.failed(reply, unread(topic, reply));
            return;
        }
        if (reply.value().isUntold()) {
            untold.add(topic);
            return;
        }
        CopiedSettings sorted = sorted(round, reply.value());
        settings.put(topic, sorted.copied());
        sorted.dropped().forEach((key, value) -> round.findings.lack(dropped(topic, key, value)));
        for (String key : sorted.local().keySet()) {
            remark("the setting " + key + " concerns the source's brokers, and is not copied for ", topic, "");
        }
        if (!Collections.disjoint(reply.value().unconfirmed(), sorted.defaults().keySet())) {
            remark("no second broker of the source confirms some defaults of ", topic, ". Check the retention here");
        }
        int replicas = round.originOf(topic).map(SourceReader::replicasOf).orElse(0);
        if (replicas > 0 && round.topic(topic).partition(0).replicas().size() < replicas) {
            remark(
                    "the source has more replicas of ",
                    topic,
                    ". 'ottla balance --replicas " + replicas + "' adds them");
        }
        compareDurability(reply.value());
    }

    private void compareDurability(SourceTopic source) {
        String topic = source.name();
        Map<String, String> own = round.view.image().configs().ofTopic(topic);
        Map<String, String> defaults = new TreeMap<>(source.defaults());
        if (Redpanda.isTopic(round.metadata, source)) {
            String key = Redpanda.FLUSH_MESSAGES;
            defaults.remove(key);
            // Redpanda has no such key, so the operator has set it here.
            settings.get(topic).compute(key, (any, ofSource) -> own.getOrDefault(key, ofSource));
            if (Redpanda.fsyncsEachWrite(source)
                    && !own.getOrDefault(key, defaultsHere.get(key)).strip().equals("1")) {
                unflushed.add(topic);
            }
        }
        defaults.forEach((key, value) -> {
            if (TopicKeyTable.isOfDurability(key)
                    && TopicKeyTable.needs(key, value, own.getOrDefault(key, defaultsHere.get(key)))) {
                String setting = BrokerConfigs.brokerKeyOfTopic(key).orElse(key) + "=" + value;
                remark(
                        "the source is more durable. Here, a crash or a power failure may lose the newest records of ",
                        topic,
                        ". Set " + setting + " for the brokers here");
            }
        });
    }

    private void remark(String before, String topic, String after) {
        remarks.computeIfAbsent(new Remark(before, after), first -> new ArrayList<>())
                .add(topic);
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
