package io.ottla.broker.cli.report;

import static io.ottla.broker.config.Secrets.HIDDEN;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Keeps the parts of a log that Ottla itself has worded. Plug-ins, libraries and the level DEBUG may print anything.
 *
 * <pre>
 *   an event of Ottla's, from INFO on     its time, level, logger and message
 *   any other event                       its time, level and logger
 *   an exception                          its class and frames; its message only if it is Ottla's or about I/O
 *   the program's own printed lines       all
 *   any other line                        nothing
 * </pre>
 */
public final class LogFilter {
    private static final int LINE_CHARS_MAX = 4_000;

    private static final Pattern EVENT = Pattern.compile(
            "(?<head>\\d{4}-\\d\\d-\\d\\d [\\d:.]{12} (?<level>[A-Z]{4,5}) +(?<logger>[\\w$]+) - )(?<message>.*)");
    private static final Set<String> LEVELS = Set.of("INFO", "WARN", "ERROR");

    /** After a colon, their messages may quote a client's login, a plug-in, or the issuer of tokens. */
    private static final Set<String> QUOTING_LOGGERS = Set.of("LoginOutcomes", "RefusalLog", "TokenSource");

    /** The first group stays. The reason for a wrong password is in Ottla's words. */
    private static final Pattern QUOTE = Pattern.compile("^(?>(.*?: (?:[A-Z0-9-]+: )?))(?!the password of \").*");

    /** An unknown key may be the rest of a secret. */
    private static final Pattern UNKNOWN_KEYS = Pattern.compile("(unknown keys? ).*");

    /** Its warnings are about the settings. Its other events are copies of all that the process prints, plug-ins included. */
    private static final String PRINTED_LOGGER = "Ottla";

    private static final Pattern PRINTED = Pattern.compile(
            "ottla: .*|Ottla (\\S+ ready|serves|stopped)\\b.*|Terminating due to java.lang.OutOfMemoryError.*");

    private static final Pattern CAUSE =
            Pattern.compile("\\s*(?:Caused by: |Suppressed: )?(" + Censor.THROWN + ")(: .*)?");
    private static final Pattern FRAME =
            Pattern.compile("\\s+(at [\\w.$/<>@-]+\\([\\w.: ]*\\)|\\.\\.\\. \\d+ (more|common frames omitted))");

    /** The classes of the bridge to plug-ins are not among them, since they quote the plug-ins. */
    private static final Pattern OWN_CLASS =
            Pattern.compile("io/ottla/(?:broker|controller|storage|wire)/(?:.*/)?([\\w$]+)\\.class");

    private final Set<String> ownLoggers;
    private final Censor censor;

    /** True while the lines belong to an event whose message was kept. */
    private boolean isInOwnEvent;

    LogFilter(Set<String> ownLoggers, Censor censor) {
        this.ownLoggers = ownLoggers;
        this.censor = censor;
    }

    /** A log names its loggers without their packages. So this takes the names of Ottla's classes from the class path. */
    public static LogFilter create(Censor censor) throws IOException {
        Set<String> names = new HashSet<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            for (String file : filesIn(Path.of(entry))) {
                Matcher own = OWN_CLASS.matcher(file);
                if (own.matches()) {
                    names.add(own.group(1));
                }
            }
        }
        return new LogFilter(names, censor);
    }

    private static List<String> filesIn(Path entry) throws IOException {
        if (Files.isDirectory(entry.resolve("io/ottla"))) {
            try (Stream<Path> files = Files.walk(entry.resolve("io/ottla"))) {
                return files.map(file -> entry.relativize(file).toString()).toList();
            }
        }
        if (!Files.isRegularFile(entry) || !entry.getFileName().toString().startsWith("ottla-")) {
            return List.of();
        }
        try (ZipFile jar = new ZipFile(entry.toFile())) {
            return jar.stream().map(ZipEntry::getName).toList();
        }
    }

    /** Returns the lines that may be shown, and a last one with the number of all others. */
    public List<String> apply(List<String> log) {
        List<String> kept = new ArrayList<>();
        for (String line : log) {
            String shown = shown(shortened(line));
            if (shown != null) {
                kept.add(shown);
            }
        }
        kept.add("# Lines of an unknown form that were left out: " + (log.size() - kept.size()));
        return kept;
    }

    /** Cuts at a blank, since the censor would not know half a secret. */
    private static String shortened(String line) {
        return line.length() <= LINE_CHARS_MAX
                ? line
                : line.substring(0, line.lastIndexOf(' ', LINE_CHARS_MAX) + 1) + "...";
    }

    /** Null if the line is left out. */
    private String shown(String line) {
        Matcher event = EVENT.matcher(line);
        if (event.matches()) {
            String logger = event.group("logger");
            String message = event.group("message");
            if (QUOTING_LOGGERS.contains(logger)) {
                message = QUOTE.matcher(message).replaceFirst("$1" + HIDDEN);
            }
            isInOwnEvent = logger.equals(PRINTED_LOGGER)
                    ? event.group("level").equals("WARN")
                            || PRINTED.matcher(message).matches()
                    : ownLoggers.contains(logger) && LEVELS.contains(event.group("level"));
            return event.group("head") + (isInOwnEvent ? censored(message) : HIDDEN);
        }
        Matcher cause = CAUSE.matcher(line);
        if (cause.matches()) {
            return isInOwnEvent ? censor.apply(line.strip()) : cause.group(1);
        }
        if (FRAME.matcher(line).matches()) {
            return line;
        }
        return PRINTED.matcher(line).matches() ? censored(line) : null;
    }

    private String censored(String words) {
        return censor.apply(UNKNOWN_KEYS.matcher(words).replaceFirst("$1" + HIDDEN));
    }
}
