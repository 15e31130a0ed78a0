package io.ottla.broker.cli;

import io.ottla.broker.cli.backup.save.Backup;
import io.ottla.broker.cli.backup.save.Selection;
import io.ottla.broker.cli.backup.store.BackupPlace;
import io.ottla.broker.cli.restore.point.Wish;
import io.ottla.broker.text.Times;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.controller.configdef.BoundedPattern;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The command line of {@code ottla backup}. */
final class BackupOptions {
    static final Option<Long> EVERY = duration("--every", "Goes on running, and adds a point this often, such as 5m.");
    static final Option<Long> MAX_AGE = duration(
            "--max-age",
            "Lets the cluster warn once the newest point is older. With --every, three intervals or 15m by default.");
    static final Option<Boolean> DEEP = Option.flag("--deep", "Also reads all records, and compares their checksums.");

    private static final Option<String> PATH =
            Option.text("--path", "PATH", "The backup: a folder, or s3://bucket/prefix. Required.");
    private static final Option<Path> STORE_CONFIG = Option.path(
            "--store-config", "FILE", "The endpoint, region and login of a bucket, by the keys rsm.config.storage.*.");
    private static final Option<String> TOPICS = CopyOptions.pattern(
            "--topics", "A regular expression for whole names of topics, such as 'orders.*'; all by default.");
    private static final Option<String> GROUPS = CopyOptions.pattern(
            "--groups",
            "The groups to save; all by default. A full name is saved even if the cluster does not list it.");
    private static final Option<String> EXCLUDE =
            CopyOptions.pattern("--exclude", "A regular expression for the topics to leave out.");
    private static final Option<Long> THROTTLE = CopyOptions.throttle("Limits the copying");
    private static final Option<Long> KEEP_WITHIN = duration(
            "--keep-within",
            "Removes the points that are older than this, such as 7d; m is minutes. The newest two stay.");
    private static final Option<Boolean> FULL =
            Option.flag("--full", "Copies all records anew, as after damage to the backup.");
    private static final Option<List<String>> TOPIC = Option.text(
                    "--topic",
                    "NAME[=NEW]",
                    "Topics, separated by commas, each with a new name if you like; all by default.")
            .commaSeparated();
    private static final Option<Long> TO_DATETIME = Option.of(
            "--to-datetime",
            "TIME",
            BackupOptions::timeMs,
            "Takes the last point without records from after this time, such as 2026-03-01T14:30:00Z. Without a zone, it is UTC.");

    private static final ZonedDateTime ANY_DAY = ZonedDateTime.parse("2000-01-01T00:00Z");
    private static final Pattern RENAMING = Pattern.compile("\\s*([\\w.-]+)(?:=([\\w.-]+))?\\s*");

    /** By default, the cluster warns after so many intervals without a point. */
    private static final int MISSED_RUNS_MAX = 3;

    private static final long DEFAULT_MAX_AGE_MIN_MS = 15 * 60_000;

    private BackupOptions() {}

    static Usage create() {
        return command(
                        "Saves what is new in the topics, with settings, groups' offsets and ACLs, and adds a point. After an interruption, the same command goes on.")
                .with(TOPICS, EXCLUDE, GROUPS, EVERY, KEEP_WITHIN, MAX_AGE, THROTTLE, FULL)
                .with(CopyOptions.ACCEPT.describedAs(
                        "The gaps that are intended, and need no warning; separated by commas."));
    }

    static Usage list() {
        return command("Shows the points and their topics. Needs no cluster.")
                .with(
                        MAX_AGE.describedAs(
                                "Fails if the newest complete point with topics is older than this, such as 1h, or lacks an object. Also fails if the last run saw no topics, or lost a right."));
    }

    static Usage validate() {
        return command("Checks that each object of each point is there, with its size. Needs no cluster.")
                .with(DEEP);
    }

    static Usage undelete() {
        return command(
                "Brings back the points of a run that removed most of the history, within 7 days. Needs no cluster.");
    }

    static Usage restore() {
        return command(
                        "Brings topics back at their offsets, with their settings and their groups' offsets. Never overwrites a topic. After an interruption, the same command goes on.")
                .with(TOPIC, EXCLUDE, TO_DATETIME, CopyOptions.ACCEPT, CopyOptions.DRY_RUN)
                .with(flag(Wish.Option.ACLS, "Also adds the ACLs; with --topic, those of these topics."))
                .with(flag(Wish.Option.QUOTAS, "Also adds the quotas and the teams."))
                .with(flag(
                        Wish.Option.ACCEPT_INCOMPLETE,
                        "Also takes a point that lacks records of these topics, and leaves out damaged records."));
    }

    /** Each step takes an address, since the launcher adds that of the profile in use. */
    private static Usage command(String description) {
        return ClientCommand.client(description)
                .exitCodes("0 success, 1 refused, incomplete or damaged, 2 wrong option or setting")
                .with(PATH.required(), STORE_CONFIG);
    }

    private static Option<Boolean> flag(Wish.Option option, String description) {
        return Option.flag("--" + option.name().toLowerCase(Locale.ROOT).replace('_', '-'), description);
    }

    private static Option<Long> duration(String name, String description) {
        return Option.of(name, "DURATION", BackupOptions::durationMs, description);
    }

    static long durationMs(String text) {
        return Times.durationMs(text);
    }

    /** Refuses a time such as "yesterday", which would have another meaning when an interrupted restore goes on. */
    static long timeMs(String text) {
        long timeMs = Times.parse("", text, ANY_DAY);
        if (timeMs != Times.parse("", text, ANY_DAY.plusYears(1))) {
            throw new IllegalArgumentException("'" + text + "' is no time with a date, such as 2026-03-01T14:30:00Z");
        }
        return timeMs;
    }

    private static boolean lacksZone(String time) {
        return timeMs(time) != Times.parse("", time, ANY_DAY.withZoneSameLocal(ZoneOffset.ofHours(1)));
    }

    static BackupPlace place(Arguments parsed) {
        return BackupPlace.of(parsed.get(PATH), parsed.value(STORE_CONFIG));
    }

    static Backup.Order order(Arguments parsed) {
        if (parsed.has(FULL) && parsed.has(EVERY)) {
            throw parsed.wrongUse(FULL + " is for a single run, without " + EVERY);
        }
        return new Backup.Order(
                new Selection(
                        BoundedPattern.of(parsed.valueOr(TOPICS, ".*")),
                        BoundedPattern.of(parsed.valueOr(EXCLUDE, "")),
                        BoundedPattern.of(parsed.valueOr(GROUPS, ".*")),
                        CopyOptions.accepted(parsed)),
                parsed.has(FULL),
                parsed.value(THROTTLE).orElse(Long.MAX_VALUE),
                parsed.value(KEEP_WITHIN),
                parsed.value(MAX_AGE)
                        .or(() ->
                                parsed.value(EVERY).map(ms -> Math.max(DEFAULT_MAX_AGE_MIN_MS, MISSED_RUNS_MAX * ms))));
    }

    static Wish wish(Arguments parsed) {
        Set<Wish.Option> options = EnumSet.allOf(Wish.Option.class);
        options.removeIf(option -> !parsed.has(flag(option, "")));
        if (parsed.typed(TO_DATETIME).stream().anyMatch(BackupOptions::lacksZone)) {
            options.add(Wish.Option.TIME_WITHOUT_ZONE);
        }
        return new Wish(
                topics(parsed),
                BoundedPattern.of(parsed.valueOr(EXCLUDE, "")),
                parsed.value(TO_DATETIME),
                options,
                CopyOptions.accepted(parsed));
    }

    private static Map<String, String> topics(Arguments parsed) {
        Map<String, String> topics = new TreeMap<>();
        for (String text : parsed.names(TOPIC)) {
            Matcher names = RENAMING.matcher(text);
            if (!names.matches()) {
                throw parsed.wrongUse(TOPIC + " needs a name, or NAME=NEW, and not '" + text + "'");
            }
            String name = Objects.requireNonNullElse(names.group(2), names.group(1));
            if (topics.containsValue(names.group(1)) || topics.put(name, names.group(1)) != null) {
                throw parsed.wrongUse(TOPIC + " repeats a name in '" + text + "'");
            }
        }
        return topics;
    }
}
