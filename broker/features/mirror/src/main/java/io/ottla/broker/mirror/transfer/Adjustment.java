package io.ottla.broker.mirror.transfer;

import io.ottla.controller.configdef.TopicKeyTable;

/** A way in which a new topic departs from its former settings. */
public sealed interface Adjustment {

    record FewerReplicas(int wanted, int given) implements Adjustment {}

    record FewerInSync(int given) implements Adjustment {}

    record SettingDropped(String key, String value) implements Adjustment {}

    record TieringDropped() implements Adjustment {}

    record DefaultKept(String key, String value) implements Adjustment {}

    record RetentionRaised(String key, String former) implements Adjustment {}

    /** Returns the words for the user, without a full stop. */
    default String text() {
        return switch (this) {
            case FewerReplicas fewer ->
                "There is room for %s of %s replicas. 'ottla balance --replicas %2$s' adds the others later"
                        .formatted(fewer.given(), fewer.wanted());
            case FewerInSync fewer -> "min.insync.replicas falls to " + fewer.given();
            case SettingDropped lost -> "Ottla cannot take " + lost.key() + "=" + lost.value() + ", which is left out";
            case TieringDropped refused ->
                "The cluster refuses the keys of tiered storage, so all records go to the brokers' disks";
            case DefaultKept kept ->
                (TopicKeyTable.isOfDurability(kept.key())
                                ? "Other topics and the offsets of groups may be less durable here. "
                                : "")
                        + "The former default " + kept.key() + "=" + kept.value() + " is set";
            case RetentionRaised raised ->
                "Retention is extended, so that old records do not expire at once. The original " + raised.key()
                        + " was " + raised.former();
        };
    }
}
