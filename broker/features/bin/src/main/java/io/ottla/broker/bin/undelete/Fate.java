package io.ottla.broker.bin.undelete;

import io.ottla.broker.bin.field.Exemptions;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ConfigResource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What becomes of the records that a change is about to delete.
 *
 * @param mayReturn false if no bin is known to take them
 * @param text sentences for the user
 */
public record Fate(boolean mayReturn, String text) {
    private static final String TIERED = "remote.storage.enable";
    private static final String BIN_OFF = OttlaConfigKeys.BIN_ENABLE + "=false";

    public static final Fate SKIPS_BIN = lost("the deletion skips the bin");

    /** The change that deletes the records. */
    public enum Cause {
        DELETION,
        EMPTYING,
        RETENTION
    }

    /** Returns the fate for each topic. */
    public static Map<String, Fate> of(BrokerCalls brokers, Cause cause, List<String> names) throws IOException {
        Bins bins = Bins.outline(brokers);
        var topics = names.stream().map(ConfigResource::topic).toList();
        Map<String, Fate> fates = new TreeMap<>();
        for (var topic : Configs.describe(brokers, topics, List.of(OttlaConfigKeys.BIN_ENABLE, TIERED))) {
            String name = topic.value().resource().name();
            fates.put(
                    name,
                    of(
                            bins,
                            cause,
                            name,
                            topic.isOk() ? Optional.of(topic.value().values()) : Optional.empty()));
        }
        return fates;
    }

    /** For a lower default of the retention, which applies to many topics. */
    public static Fate ofDefault(BrokerCalls brokers) throws IOException {
        return in(Bins.outline(brokers), "these records")
                .but("It keeps nothing of tiered topics, of Kafka Streams' repartition topics, or of topics with "
                        + BIN_OFF + ".");
    }

    /** @param settings empty if the user may not see them */
    static Fate of(Bins bins, Cause cause, String topic, Optional<Map<String, String>> settings) {
        boolean isTiered =
                settings.map(known -> Boolean.parseBoolean(known.get(TIERED))).orElse(false);
        if (Exemptions.isInternal(topic)) {
            return lost("the bin keeps no internal topics");
        }
        if (settings.filter(Exemptions::hasBinOff).isPresent()) {
            return lost("the topic has " + BIN_OFF);
        }
        if (cause != Cause.DELETION && isTiered) {
            return lost("the bin keeps no old records of a tiered topic");
        }
        if (cause != Cause.DELETION && Exemptions.isPurgedByStreams(topic)) {
            return lost("the name is that of a topic of Kafka Streams, whose old records the bin does not keep");
        }
        Fate fate = switch (cause) {
            case DELETION -> in(bins, isTiered ? "only the part on the brokers' disks" : "the topic");
            case RETENTION -> in(bins, "these records");
            case EMPTYING ->
                in(bins, "these records")
                        .but("It keeps nothing of a partition whose newest record has lived for half its retention.");
        };
        return settings.isPresent()
                ? fate
                : fate.but("It may keep nothing if the topic is tiered or has " + BIN_OFF + ", which you may not see.");
    }

    private static Fate in(Bins bins, String kept) {
        if (bins.isAbsent()) {
            return lost("this cluster has no bin");
        }
        if (bins.contents().isEmpty()) {
            return new Fate(false, "This may be final, since no broker with a bin answers.");
        }
        var fate = new Fate(
                true,
                "The bin keeps " + kept + " for up to " + Words.span(bins.retentionMs())
                        + ", and only while the disks have room.");
        return bins.without().isEmpty()
                ? fate
                : fate.but("There is no bin on " + Words.numbered("broker", bins.without()) + ".");
    }

    private static Fate lost(String cause) {
        return new Fate(false, "This cannot be undone, since " + cause + ".");
    }

    private Fate but(String exception) {
        return mayReturn ? new Fate(true, text + " " + exception) : this;
    }

    public JsonObject toJson() {
        return new JsonObject().put("mayReturn", mayReturn).put("text", text);
    }
}
