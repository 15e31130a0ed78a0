package io.ottla.broker.cli;

import io.ottla.broker.backup.restore.Wish;
import io.ottla.broker.backup.save.Backup;
import io.ottla.broker.backup.save.Selection;
import io.ottla.broker.config.BackupPlace;
import io.ottla.controller.configdef.BoundedPattern;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** The command line of {@code ottla backup}. */
final class BackupOptions {
    static final String EVERY = "--every";
    static final String MAX_AGE = "--max-age";
    static final String DEEP = "--deep";

    private static final String PATH = "--path";
    private static final String STORE_CONFIG = "--store-config";
    private static final String TOPICS = "--topics";
    private static final String GROUPS = "--groups";
    private static final String EXCLUDE = "--exclude";
    private static final String THROTTLE = "--throttle";
    private static final String KEEP_WITHIN = "--keep-within";
    private static final String FULL = "--full";
    private static final String TOPIC = "--topic";
    private static final String TO_DATETIME = "--to-datetime";

    private static final Pattern DURATION =
            Pattern.compile("(?:(\\d{1,6})d)?(?:(\\d{1,6})h)?(?:(\\d{1,8})m)?(?:(\\d{1,9})s)?(?:(\\d{1,9})ms)?");
    private static final List<Long> UNITS_MS = List.of(86_400_000L, 3_600_000L, 60_000L, 1_000L, 1L);
    private static final Pattern LOCAL_TIME = Pattern.compile("\\s*[\\d-]+[Tt ]+[\\d:.,]+\\s*");
    private static final Pattern RENAMING = Pattern.compile("\\s*([\\w.-]+)(?:=([\\w.-]+))?\\s*");

    /** By default, the cluster warns after so many intervals without a point. */
    private static final int MISSED_RUNS_MAX = 3;

    private static final long DEFAULT_MAX_AGE_MIN_MS = 15 * 60_000;

    private BackupOptions() {}

    static CommandSpec create() {
        return command(
                        "Saves what is new in the topics, with settings, groups' offsets and ACLs, and adds a point. After an interruption, the same command goes on.")
                .addOption(MirrorProgram.pattern(
                                TOPICS,
                                "A regular expression for whole names of topics, such as 'orders.*'; all by default.")
                        .build())
                .addOption(exclusion())
                .addOption(MirrorProgram.pattern(
                                GROUPS,
                                "The groups to save; all by default. A full name is saved even if the cluster does not list it.")
                        .build())
                .addOption(MirrorProgram.acceptance(
                        "The gaps that are intended, and need no warning; separated by commas."))
                .addOption(duration(EVERY, "Goes on running, and adds a point this often, such as 5m."))
                .addOption(duration(
                        KEEP_WITHIN,
                        "Removes the points that are older than this, such as 7d; m is minutes. The newest two stay."))
                .addOption(
                        duration(
                                MAX_AGE,
                                "Lets the cluster warn once the newest point is older. With --every, three intervals or 15m by default."))
                .addOption(CommandLineModel.option(
                                THROTTLE, "BYTES_PER_SECOND", "Limits the copying, such as 50MB; no limit by default.")
                        .type(Long.class)
                        .converters(ByteSize::parse)
                        .build())
                .addOption(flag(FULL, "Copies all records anew, as after damage to the backup."));
    }

    static CommandSpec list() {
        return command("Shows the points and their topics. Needs no cluster.")
                .addOption(
                        duration(
                                MAX_AGE,
                                "Fails if the newest complete point with topics is older than this, such as 1h, or lacks an object. Also fails if the last run saw no topics, or lost a right."));
    }

    static CommandSpec validate() {
        return command("Checks that each object of each point is there, with its size. Needs no cluster.")
                .addOption(flag(DEEP, "Also reads all records, and compares their checksums."));
    }

    static CommandSpec undelete() {
        return command(
                "Brings back the points of a run that removed most of the history, within 7 days. Needs no cluster.");
    }

    static CommandSpec restore() {
        return command(
                        "Brings topics back at their offsets, with their settings and their groups' offsets. Never overwrites a topic. After an interruption, the same command goes on.")
                .addOption(CommandLineModel.option(
                                TOPIC,
                                "NAME[=NEW]",
                                "Topics, separated by commas, each with a new name if you like; all by default.")
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .splitRegex(",")
                        .build())
                .addOption(exclusion())
                .addOption(CommandLineModel.option(
                                TO_DATETIME,
                                "TIME",
                                "Takes the last point without records from after this time, such as 2026-03-01T14:30:00Z. Without a zone, it is UTC.")
                        .type(Long.class)
                        .converters(BackupOptions::timeMs)
                        .build())
                .addOption(flag(nameOf(Wish.Option.ACLS), "Also adds the ACLs; with --topic, those of these topics."))
                .addOption(flag(nameOf(Wish.Option.QUOTAS), "Also adds the quotas."))
                .addOption(
                        MirrorProgram.acceptance("What may stay behind, as a refusal names it; separated by commas."))
                .addOption(flag(
                        nameOf(Wish.Option.ACCEPT_INCOMPLETE),
                        "Also takes a point that lacks records of these topics, and leaves out damaged records."))
                .addOption(flag(nameOf(Wish.Option.DRY_RUN), "Only checks, and lists the topics."));
    }

    /** Each step takes an address, since the launcher adds that of the profile in use. */
    private static CommandSpec command(String description) {
        CommandSpec command = CommandSpec.create();
        command.usageMessage()
                .description(description)
                .footer("%nExit codes: 0 success, 1 refused, incomplete or damaged, 2 wrong option or setting.");
        ClientCommand.addOptions(command);
        return command.addOption(CommandLineModel.helpOption())
                .addOption(
                        CommandLineModel.option(PATH, "PATH", "The backup: a folder, or s3://bucket/prefix. Required.")
                                .type(String.class)
                                .required(true)
                                .build())
                .addOption(CommandLineModel.option(
                                STORE_CONFIG,
                                "FILE",
                                "The endpoint, region and login of a bucket, by the keys rsm.config.storage.*.")
                        .type(Path.class)
                        .build());
    }

    private static OptionSpec exclusion() {
        return MirrorProgram.pattern(EXCLUDE, "A regular expression for the topics to leave out.")
                .build();
    }

    private static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name).description(description).build();
    }

    private static String nameOf(Wish.Option option) {
        return "--" + option.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static OptionSpec duration(String name, String description) {
        return CommandLineModel.option(name, "DURATION", description)
                .type(Long.class)
                .converters(BackupOptions::durationMs)
                .build();
    }

    static long durationMs(String text) {
        Matcher parts = DURATION.matcher(text);
        long ms = 0;
        for (int unit = 0; unit < UNITS_MS.size() && parts.matches(); unit++) {
            ms += UNITS_MS.get(unit) * Long.parseLong(Objects.requireNonNullElse(parts.group(unit + 1), "0"));
        }
        if (ms == 0) {
            throw new TypeConversionException("'" + text + "' is no duration above 0, such as 30s, 5m, 1h30m or 7d");
        }
        return ms;
    }

    static long timeMs(String text) {
        try {
            var format = DateTimeFormatter.ISO_DATE_TIME.withZone(ZoneOffset.UTC);
            // Logs and 'date' write blanks, a decimal comma, UTC for Z, and offsets without a colon.
            String iso = text.strip()
                    .replace(',', '.')
                    .replaceFirst("^([\\d-]+) +", "$1T")
                    .replaceFirst(" *UTC$", "Z")
                    .replaceFirst(" *([+-]\\d\\d):?(\\d\\d)$", "$1:$2");
            return format.parse(iso, Instant::from).toEpochMilli();
        } catch (DateTimeException | ArithmeticException wrong) {
            throw new TypeConversionException(
                    "'" + text + "' is no time such as 2026-03-01T14:30:00Z or 2026-03-01T15:30+01:00");
        }
    }

    static Optional<Long> number(ParseResult parsed, String option) {
        return CommandLineModel.value(parsed, option, Long.class);
    }

    static BackupPlace place(ParseResult parsed) {
        return BackupPlace.of(
                parsed.matchedOptionValue(PATH, ""), CommandLineModel.value(parsed, STORE_CONFIG, Path.class));
    }

    static Backup.Order order(ParseResult parsed) {
        if (parsed.hasMatchedOption(FULL) && parsed.hasMatchedOption(EVERY)) {
            throw wrong(parsed, FULL + " is for a single run, without " + EVERY);
        }
        return new Backup.Order(
                new Selection(
                        BoundedPattern.of(parsed.matchedOptionValue(TOPICS, ".*")),
                        BoundedPattern.of(parsed.matchedOptionValue(EXCLUDE, "")),
                        BoundedPattern.of(parsed.matchedOptionValue(GROUPS, ".*")),
                        MirrorProgram.accepted(parsed)),
                parsed.matchedOptionValue(FULL, false),
                number(parsed, THROTTLE).orElse(Long.MAX_VALUE),
                number(parsed, KEEP_WITHIN),
                number(parsed, MAX_AGE)
                        .or(() -> number(parsed, EVERY)
                                .map(ms -> Math.max(DEFAULT_MAX_AGE_MIN_MS, MISSED_RUNS_MAX * ms))));
    }

    static Wish wish(ParseResult parsed) {
        Set<Wish.Option> options = EnumSet.allOf(Wish.Option.class);
        options.removeIf(option -> !parsed.matchedOptionValue(nameOf(option), false));
        if (parsed.hasMatchedOption(TO_DATETIME)
                && LOCAL_TIME
                        .matcher(parsed.matchedOption(TO_DATETIME)
                                .originalStringValues()
                                .getLast())
                        .matches()) {
            options.add(Wish.Option.TIME_WITHOUT_ZONE);
        }
        return new Wish(
                topics(parsed),
                matching(parsed, EXCLUDE, ""),
                number(parsed, TO_DATETIME),
                options,
                MirrorProgram.accepted(parsed));
    }

    private static Map<String, String> topics(ParseResult parsed) {
        Map<String, String> topics = new TreeMap<>();
        for (String text : parsed.matchedOptionValue(TOPIC, List.<String>of())) {
            Matcher names = RENAMING.matcher(text);
            if (!names.matches()) {
                throw wrong(parsed, TOPIC + " needs a name, or NAME=NEW, and not '" + text + "'");
            }
            String name = Objects.requireNonNullElse(names.group(2), names.group(1));
            if (topics.containsValue(names.group(1)) || topics.put(name, names.group(1)) != null) {
                throw wrong(parsed, TOPIC + " repeats a name in '" + text + "'");
            }
        }
        // An empty variable in a script must not stand for all topics.
        if (parsed.hasMatchedOption(TOPIC) && topics.isEmpty()) {
            throw wrong(parsed, TOPIC + " needs a name");
        }
        return topics;
    }

    private static Predicate<String> matching(ParseResult parsed, String option, String otherwise) {
        return BoundedPattern.of(parsed.matchedOptionValue(option, otherwise));
    }

    private static ParameterException wrong(ParseResult parsed, String message) {
        return new ParameterException(parsed.commandSpec().commandLine(), message);
    }
}
