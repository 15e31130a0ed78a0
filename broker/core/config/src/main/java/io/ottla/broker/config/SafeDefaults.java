package io.ottla.broker.config;

import io.ottla.broker.security.sasl.SaslSettingsReader;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The settings in which Ottla's defaults differ from Kafka's, since Kafka's can lose, falsify or leak data.
 *
 * <p>A node gets each value of this table unless its settings have the key. With {@code ottla.defaults=kafka} it gets
 * none. So no other code knows the switch: the reader of each key behaves like Kafka while the key is not set.
 */
public final class SafeDefaults {
    /** The switch: {@link #OF_OTTLA} or {@link #OF_KAFKA}. */
    public static final String KEY = "ottla.defaults";

    public static final String OF_OTTLA = "ottla";
    public static final String OF_KAFKA = "kafka";

    /**
     * One default.
     *
     * @param change what a cluster that comes from Kafka gains or notices, as a sentence without its full stop
     */
    public record Row(String key, String value, String change) {}

    private static final Row[] ROWS = {
        // Records on disk
        new Row(
                "ottla.acks.all.flush.enable",
                "true",
                "A record with acks=all survives a power failure of all nodes, and waits for the leader's fsync"),

        // Replicas
        new Row(
                "ottla.auto.replicas.enable",
                "true",
                "Without default.replication.factor, a new topic gets a replica for each broker, up to three"),
        new Row(
                "ottla.auto.min.insync.enable",
                "true",
                "Where min.insync.replicas has its default, a topic with three replicas or more needs two of them for acks=all"),

        // Retention and offsets
        new Row(
                "ottla.offsets.keep.enable",
                "true",
                "Without offsets.retention.minutes, an idle group keeps its offsets beyond seven days while memory allows"),
        new Row(
                OttlaKeys.RETENTION_FROM_ARRIVAL,
                "true",
                "Records with old timestamps stay for the whole retention after their arrival, and take disk space meanwhile"),
        new Row(
                OttlaKeys.CLOCK_HOLD_MS,
                "86400000",
                "A single broker or a whole cluster that was off for long puts off deletions by age for up to a day, since its clock may be wrong"),
        new Row(
                "ottla.bin.retention.ms",
                "86400000",
                "A deleted topic, and the records that a lower retention or DeleteRecords removes, stay on disk for a day while there is room"),
        // Share groups
        new Row(
                "ottla.group.share.auto.offset.reset",
                "earliest",
                "A new share group also gets the records from before its first worker"),
        new Row(
                "ottla.group.share.isolation.level",
                "read_committed",
                "Share groups skip aborted records, and wait for open transactions"),
        new Row(
                "ottla.group.share.retry.backoff.ms",
                "2000",
                "A share group retries a record after 2 s, and then after twice as long each time"),
        new Row(
                "ottla.group.share.dead.letters.enable",
                "true",
                "A record that a share group gives up is kept in the topic dlq.of.TOPIC, which never expires"),

        // Access
        new Row(
                SaslSettingsReader.SCRAM_DISCONNECT,
                "true",
                "Deleting or replacing a SCRAM password closes its connections, and a removed user loses its delegation tokens"),
        new Row(
                OttlaKeys.METRICS_NAMES_GUARD_ENABLE,
                "true",
                "With logins or an authorizer, the Prometheus metrics name topics, groups and users only to a scraper that has ottla.metrics.secret"),
        new Row(
                OpenDoors.KEY,
                "true",
                "A node refuses to start with ssl.client.auth but no trust store, or with logins and super.users but no authorizer. Without an authorizer, a mirror copies no topic that ACLs guard"),
    };

    private SafeDefaults() {}

    /** Returns the defaults that a node with these keys gets. */
    public static List<Row> inForce(Map<String, String> given) {
        String choice = given.getOrDefault(KEY, OF_OTTLA);
        return switch (choice.strip().toLowerCase(Locale.ROOT)) {
            case OF_OTTLA ->
                Stream.of(ROWS).filter(row -> !given.containsKey(row.key())).toList();
            case OF_KAFKA -> List.of();
            default -> throw SettingsException.wrong(KEY, choice, OF_OTTLA + " or " + OF_KAFKA);
        };
    }

    /** @param temporaryData true for a broker in a test, which must show how Kafka behaves unless it asks otherwise */
    static void addTo(Map<String, String> keys, boolean temporaryData) {
        if (!temporaryData || keys.containsKey(KEY)) {
            inForce(keys).forEach(row -> keys.put(row.key(), row.value()));
        }
    }
}
