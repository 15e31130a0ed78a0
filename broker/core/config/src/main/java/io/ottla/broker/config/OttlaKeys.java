package io.ottla.broker.config;

import io.ottla.broker.api.web.KnownHosts;
import io.ottla.broker.coordinator.group.offset.OffsetSettings;
import io.ottla.broker.data.partition.CompressionCheck;
import io.ottla.broker.security.sasl.SaslSettingsReader;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.RackRanges;
import io.ottla.controller.configdef.ShareGroupDefaults;
import io.ottla.controller.decide.ExpectedBrokers;
import io.ottla.controller.driver.MetadataCheck;
import io.ottla.controller.image.AutoMinInSync;
import io.ottla.controller.raft.RaftTimeouts;
import io.ottla.storage.budget.StateBudget;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Names all keys that only Ottla has, and reads those of the core. The names of the features' keys are here too, since
 * files and variables are checked for unknown keys and secrets before a node is assembled. The resource
 * {@code keys.txt} describes each key for the manual.
 */
public final class OttlaKeys {
    /** The number of bytes of each volume that stay free of records. */
    static final String DISK_RESERVE_BYTES = "ottla.disk.reserve.bytes";

    /** The address that serves metrics over HTTP; none unless it is set. */
    public static final String METRICS_LISTENER = "ottla.metrics.listener";

    /** Whether a node with logins or an authorizer keeps the names of topics, groups and users out of its metrics. */
    public static final String METRICS_NAMES_GUARD_ENABLE = "ottla.metrics.names.guard.enable";

    /** The bearer token of the scrapers that get those names all the same. */
    public static final String METRICS_SECRET = "ottla.metrics.secret";

    /** How many of the largest topics and lags have time series of their own in the metrics. */
    public static final String METRICS_SERIES_MAX = "ottla.metrics.series.max";

    /** Whether a broker counts the traffic of each user and client id. */
    public static final String TRAFFIC_ACCOUNTING_ENABLE = "ottla.traffic.accounting.enable";

    /** The address that serves the console; none unless it is set. */
    public static final String CONSOLE_LISTENER = "ottla.console.listener";

    /** The secret by which the console logs in at an OpenID provider. */
    static final String CONSOLE_CLIENT_SECRET = "ottla.console.oidc.client.secret";

    /** The address that serves the schema registry; none unless it is set. */
    public static final String SCHEMAS_LISTENER = "ottla.schemas.listener";

    /** The listener whose TLS and logins the console takes on; the strictest unless it is set. */
    public static final String CONSOLE_LOGINS_LISTENER = "ottla.console.logins.listener";

    /** The same for the schema registry. */
    public static final String SCHEMAS_LOGINS_LISTENER = "ottla.schemas.logins.listener";

    /** The address that takes records over HTTP; none unless it is set. */
    public static final String REST_LISTENER = "ottla.rest.listener";

    /** The listener whose TLS and logins that port takes on; the strictest unless it is set. */
    public static final String REST_LOGINS_LISTENER = "ottla.rest.logins.listener";

    /** Whether a port that has closed counts as the end of its node. */
    static final String PORT_WATCH_ENABLE = "ottla.port.watch.enable";

    /** The offset at which a damaged metadata log ends. An operator sets it to accept the loss of later records. */
    static final String METADATA_ACCEPTED_END = MetadataCheck.ACCEPTED_END_KEY;

    /** The throttle under which a cluster fills new brokers by itself; 0 for never. */
    static final String BALANCE_BYTES_PER_SECOND = "ottla.balance.bytes.per.second";

    /** Which compressed batches are unpacked to check their records. */
    static final String COMPRESSION_CHECK = "ottla.compression.check";

    /** How often a broker of a cluster reads all its records to find damage; 0 for never. */
    static final String SCRUB_INTERVAL_MS = "ottla.scrub.interval.ms";

    /** How long tombstones and markers outlast {@code delete.retention.ms} while a replica lacks them. */
    static final String TOMBSTONE_HOLD_MS = "ottla.tombstone.hold.ms";

    /** Whether the age of a record with an old timestamp counts from its arrival. */
    static final String RETENTION_FROM_ARRIVAL = "ottla.retention.from.arrival.enable";

    /** How long at most a broker without others doubts a clock that is far ahead of its last run. */
    static final String CLOCK_HOLD_MS = "ottla.clock.hold.ms";

    /** The topics that a broker creates at its start. */
    public static final String PROVISION_TOPICS = "ottla.provision.topics";

    /** The files and folders with the resources that a broker adds at its start. */
    public static final String PROVISION_FILES = "ottla.provision.files";

    /** The most replicas of a declared topic, for the files of a larger cluster. */
    public static final String PROVISION_MAX_REPLICAS = "ottla.provision.max.replicas";

    /** Comes from {@code KAFKA_CREATE_TOPICS}. It is no known key, since that would turn the image's default file off. */
    public static final String CREATE_TOPICS = "create.topics";

    public static final String CREATE_TOPICS_SEPARATOR = "create.topics.separator";

    /** How many threads can work on partitions at the same time. */
    static final String SHARDS = "ottla.shards";

    /** The largest size of each data folder's journal; 0 for none. */
    static final String JOURNAL_MAX_BYTES = "ottla.journal.max.bytes";

    private static final Set<String> ALL = Set.of(
            SafeDefaults.KEY,
            OttlaConfigKeys.ACKS_ALL_FLUSH,
            OttlaConfigKeys.BIN_RETENTION_MS,
            JOURNAL_MAX_BYTES,
            SHARDS,
            ExpectedBrokers.KEY,
            AutoMinInSync.KEY,
            RackRanges.KEY,
            ShareGroupDefaults.OFFSET_RESET,
            ShareGroupDefaults.ISOLATION,
            ShareGroupDefaults.RETRY_BACKOFF_MS,
            ShareGroupDefaults.DEAD_LETTERS,
            PROVISION_TOPICS,
            PROVISION_FILES,
            PROVISION_MAX_REPLICAS,
            "ottla.plugin.timeout.ms",
            SCRUB_INTERVAL_MS,
            TOMBSTONE_HOLD_MS,
            OffsetSettings.KEEP_KEY,
            RETENTION_FROM_ARRIVAL,
            CLOCK_HOLD_MS,
            StateBudget.KEY,
            DISK_RESERVE_BYTES,
            METRICS_LISTENER,
            METRICS_SERIES_MAX,
            METRICS_NAMES_GUARD_ENABLE,
            METRICS_SECRET,
            OpenDoors.KEY,
            TRAFFIC_ACCOUNTING_ENABLE,
            CONSOLE_LISTENER,
            SCHEMAS_LISTENER,
            "ottla.console.writes",
            "ottla.console.oidc.issuer",
            "ottla.console.oidc.client.id",
            CONSOLE_CLIENT_SECRET,
            "ottla.console.oidc.scope",
            "ottla.console.oidc.parameters",
            "ottla.console.oidc.token",
            KnownHosts.KEY,
            SaslSettingsReader.SCRAM_DISCONNECT,
            SaslSettingsReader.GROUPS_CLAIM,
            CONSOLE_LOGINS_LISTENER,
            SCHEMAS_LOGINS_LISTENER,
            REST_LISTENER,
            REST_LOGINS_LISTENER,
            RaftTimeouts.FOUNDING_KEY,
            PORT_WATCH_ENABLE,
            BALANCE_BYTES_PER_SECOND,
            TestListener.KEY,
            TestListener.BYPASS_KEY,
            METADATA_ACCEPTED_END,
            COMPRESSION_CHECK);

    private static final long STATE_BYTES_MIN = 1 << 20;
    private static final long WEEK_MS = 7 * 24 * 60 * 60 * 1000L;

    /** A shard writes about a gigabyte a second, and each further one gets a smaller share of the open files. */
    private static final int DEFAULT_SHARDS_MAX = 16;

    private static final int SHARDS_MAX = 256;

    private static final long JOURNAL_BYTES_MIN = 1 << 20;
    private static final long DEFAULT_JOURNAL_BYTES = 1 << 30;

    private OttlaKeys() {}

    static Stream<String> names() {
        return ALL.stream().sorted();
    }

    static boolean has(String key) {
        return ALL.contains(key) || SourceKeys.clientKeyOf(key).isPresent();
    }

    /** Reads {@value #COMPRESSION_CHECK}. Throws a {@link SettingsException} for an unknown value. */
    static CompressionCheck compressionCheck(Map<String, String> given) {
        String text = given.getOrDefault(COMPRESSION_CHECK, "all");
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "sample" -> CompressionCheck.SAMPLE;
            case "all" -> CompressionCheck.ALL;
            default -> throw SettingsException.wrong(COMPRESSION_CHECK, text, "sample or all");
        };
    }

    static long scrubIntervalMs(Map<String, String> given) {
        return number(given, SCRUB_INTERVAL_MS, "a whole number of milliseconds, or 0 for never")
                .orElse(WEEK_MS);
    }

    static long tombstoneHoldMs(Map<String, String> given) {
        return number(given, TOMBSTONE_HOLD_MS, "a whole number of milliseconds, 0 or more")
                .orElse(WEEK_MS);
    }

    static boolean retainsFromArrival(Map<String, String> given) {
        return flag(given, RETENTION_FROM_ARRIVAL, false);
    }

    static long clockHoldMs(Map<String, String> given) {
        return number(given, CLOCK_HOLD_MS, "a whole number of milliseconds, 0 or more")
                .orElse(0);
    }

    /** Also checks the key that lets idle offsets use the budget's spare room. The coordinators read that key. */
    static long stateBytesMax(Map<String, String> given) {
        flag(given, OffsetSettings.KEEP_KEY, false);
        long heapBytes = Runtime.getRuntime().maxMemory();
        String allowed = "a whole number of bytes, from " + STATE_BYTES_MIN + " to the size of the heap, " + heapBytes
                + "; OTTLA_HEAP sets that";
        long bytes = number(given, StateBudget.KEY, allowed).orElse(StateBudget.defaultBytes(heapBytes));
        if (bytes < STATE_BYTES_MIN || bytes > heapBytes) {
            throw SettingsException.wrong(StateBudget.KEY, given.get(StateBudget.KEY), allowed);
        }
        return bytes;
    }

    static int shards(Map<String, String> given, int cores) {
        String allowed = "a whole number from 1 to " + SHARDS_MAX;
        long shards = number(given, SHARDS, allowed).orElse(Math.min(cores, DEFAULT_SHARDS_MAX));
        if (shards < 1 || shards > SHARDS_MAX) {
            throw SettingsException.wrong(SHARDS, given.get(SHARDS), allowed);
        }
        return (int) shards;
    }

    static long journalBytesMax(Map<String, String> given) {
        String allowed = "a whole number of bytes, at least " + JOURNAL_BYTES_MIN + ", or 0 for no journal";
        long bytes = number(given, JOURNAL_MAX_BYTES, allowed).orElse(DEFAULT_JOURNAL_BYTES);
        if (bytes > 0 && bytes < JOURNAL_BYTES_MIN) {
            throw SettingsException.wrong(JOURNAL_MAX_BYTES, given.get(JOURNAL_MAX_BYTES), allowed);
        }
        return bytes;
    }

    static long foundingMs(Map<String, String> given) {
        return number(given, RaftTimeouts.FOUNDING_KEY, "a whole number of milliseconds")
                .orElse(RaftTimeouts.DEFAULTS.foundingMs());
    }

    /** Reads {@code true} or {@code false}. Throws a {@link SettingsException} for any other value. */
    public static boolean flag(Map<String, String> given, String key, boolean byDefault) {
        String text = given.getOrDefault(key, Boolean.toString(byDefault));
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw SettingsException.wrong(key, text, "true or false");
        };
    }

    /** A whole number, at least 0; empty when the key is not set. */
    public static OptionalLong number(Map<String, String> given, String key, String allowed) {
        String text = given.get(key);
        if (text == null) {
            return OptionalLong.empty();
        }
        try {
            long number = Long.parseLong(text.strip());
            if (number >= 0) {
                return OptionalLong.of(number);
            }
        } catch (NumberFormatException noNumber) {
            // Refused below, like a negative number.
        }
        throw SettingsException.wrong(key, text, allowed);
    }
}
