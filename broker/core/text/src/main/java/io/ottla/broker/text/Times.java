package io.ottla.broker.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads points in time and durations as people type them. A text with two meanings is refused. */
public final class Times {
    private static final String EXAMPLES =
            "write it like 15m, 2h, yesterday, 14:30, 2030-01-31 or '2030-01-31 14:30 UTC'";

    private static final Pattern SPAN = Pattern.compile("(\\d{10,15}(?= ?ms)|\\d{1,9}(?:\\.\\d{1,9})?) ?"
            + "(ms|s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?|d|days?|w|weeks?)(?![a-z]) ?");
    private static final Pattern MONTHS_OR_MINUTES = Pattern.compile("\\d ?M(?![A-Za-z])");
    private static final Pattern CLOCK = Pattern.compile("(?i)(?:^|[ T_]|, ?)(?:at )?(?<hour>\\d\\d?)"
            + "(?::(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?)?|(?= ?[ap]\\.?m))"
            + "(?: ?(?<half>[ap])\\.?m\\.?(?![a-z]))?"
            + "(?: ?(?<offset>(?:UTC|GMT)?[+-]\\d\\d?(?::?\\d\\d){0,2}|(?:Z|UTC)\\b)(?:\\[[\\w/+-]+])?)?");
    private static final Pattern WESTERN_OFFSET = Pattern.compile("-(?<hour>\\d\\d?)(?::?\\d\\d(?<second>:?\\d\\d)?)?");
    private static final Pattern ZONE = Pattern.compile("(?:^| )((?i:UTC|GMT)|[A-Z][a-z]+/[\\w/+-]+)(?= |$)");
    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})([-/.]?)(\\d\\d?)\\2(\\d\\d?)");
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d\\d?)([-/.]) ?(\\d\\d?)\\2 ?(\\d{4})");
    private static final Pattern NAMED_MONTH = Pattern.compile("(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?"
            + "(?:(\\d\\d?)(?:st|nd|rd|th|\\.)?[ -]?([a-z]{3,9})\\.?|([a-z]{3,9})\\.? (\\d\\d?)(?:st|nd|rd|th)?)"
            + "(?:,?[ -](\\d{4}))?");

    /** No zone lies further west. */
    private static final int OFFSET_HOURS_MAX = 12;

    private final String option;
    private final String typed;
    private final ZonedDateTime now;

    private Times(String option, String typed, ZonedDateTime now) {
        this.option = option;
        this.typed = typed;
        this.now = now;
    }

    /**
     * Returns milliseconds since 1970.
     *
     * @param option begins the message about a wrong text; empty if the caller names the option
     * @param now its zone applies to a text without one
     * @throws IllegalArgumentException with a message for the user
     */
    public static long parse(String option, String typed, ZonedDateTime now) {
        Times times = new Times(option, typed, now);
        try {
            return Math.max(0, times.parse(typed.replaceAll("\\h+", " ").strip()));
        } catch (DateTimeException impossible) {
            throw times.wrong("is no time: " + impossible.getMessage());
        }
    }

    /**
     * Reads a duration such as 30s, 1h30m or 7d. "M" is refused, since it may mean months.
     *
     * @throws IllegalArgumentException unless the text is a duration above 0
     */
    public static long durationMs(String typed) {
        long ms = MONTHS_OR_MINUTES.matcher(typed).find()
                ? 0
                : spanMs(typed.strip().toLowerCase(Locale.ROOT)).orElse(0);
        if (ms == 0) {
            throw new IllegalArgumentException("'" + typed + "' is no duration above 0, such as 30s, 5m, 1h30m or 7d");
        }
        return ms;
    }

    /** Words a time for a message, in a form that {@link #parse} takes. */
    public static String shown(long timeMs, ZoneId zone) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx", Locale.ROOT)
                .format(Instant.ofEpochMilli(timeMs).atZone(zone));
    }

    private long parse(String text) {
        if (text.equalsIgnoreCase("now")) {
            return now.toInstant().toEpochMilli();
        }
        if (text.matches("@?(\\d{10}|\\d{13})")) {
            String digits = text.replace("@", "");
            return Long.parseLong(digits) * (digits.length() == 10 ? 1_000 : 1);
        }
        if (text.matches("\\d{1,7}|\\d{9,}|.*\\d ?M\\b.*")) {
            throw wrong("has no clear unit; write 15s, 15m, 15h or 15d, or a timestamp of 10 or 13 digits");
        }
        OptionalLong agoMs = spanMs(text.toLowerCase(Locale.ROOT).replaceAll("^(now ?)?- ?| ago$", ""));
        return agoMs.isPresent() ? now.toInstant().toEpochMilli() - agoMs.getAsLong() : dateAndClock(text);
    }

    private static OptionalLong spanMs(String text) {
        Matcher span = SPAN.matcher(text);
        double sumMs = 0;
        for (int at = 0; span.region(at, text.length()).lookingAt(); at = span.end()) {
            long unitMs = switch (span.group(2).charAt(0)) {
                case 's' -> 1_000;
                case 'm' -> span.group(2).equals("ms") ? 1 : 60_000;
                case 'h' -> 3_600_000;
                case 'd' -> 86_400_000;
                default -> 7 * 86_400_000;
            };
            sumMs += Double.parseDouble(span.group(1)) * unitMs;
            if (span.end() == text.length()) {
                return OptionalLong.of(Math.round(sumMs));
            }
        }
        return OptionalLong.empty();
    }

    private long dateAndClock(String text) {
        Matcher clock = CLOCK.matcher(text);
        boolean hasClock = clock.find();
        String rest = hasClock ? text.substring(0, clock.start()) + text.substring(clock.end()) : text;
        Matcher named = ZONE.matcher(rest);
        ZoneId zone = now.getZone();
        if (named.find()) {
            zone = named.group(1).contains("/") ? ZoneId.of(named.group(1)) : ZoneOffset.UTC;
            rest = rest.substring(0, named.start()) + rest.substring(named.end());
        }
        TimeZone own = TimeZone.getTimeZone(now.getZone());
        for (boolean isSummer : List.of(false, true)) {
            // 'date' prints such a name. Only those of the machine's own zone have a clear meaning.
            String name = Pattern.quote(own.getDisplayName(isSummer, TimeZone.SHORT, Locale.US));
            Matcher ownName = Pattern.compile("(?:^| )" + name + "(?= |$)").matcher(rest);
            if (ownName.find()) {
                zone = ZoneOffset.ofTotalSeconds((own.getRawOffset() + (isSummer ? own.getDSTSavings() : 0)) / 1_000);
                rest = ownName.replaceFirst("");
            }
        }
        if (hasClock && clock.group("offset") != null) {
            if (mayBeRange(clock)) {
                throw wrong("looks like a range, but must be one time. Give the range's end by an option of its own,"
                        + " and write a zone after a blank, as in '14:00 -05:00'");
            }
            zone = ZoneId.of(clock.group("offset").toUpperCase(Locale.ROOT));
        }
        LocalDate today = now.withZoneSameInstant(zone).toLocalDate();
        if (!hasClock) {
            return date(rest.strip(), today).atStartOfDay(zone).toInstant().toEpochMilli();
        }
        LocalDateTime local = (rest.isBlank() ? today : date(rest.strip(), today)).atTime(timeOf(clock));
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        if (offsets.size() != 1) {
            throw wrong((offsets.isEmpty() ? "does not occur" : "occurs twice") + " in " + zone
                    + ", whose clocks change then; add an offset, such as "
                    + zone.getRules().getOffset(local));
        }
        return local.toInstant(offsets.getFirst()).toEpochMilli();
    }

    /** Tells if the offset may be the end of a range, as in 09:00-10:00. The forms that programs print are no ranges. */
    private static boolean mayBeRange(Matcher clock) {
        Matcher end = WESTERN_OFFSET.matcher(clock.group("offset"));
        if (!end.matches()) {
            return false;
        }
        int startHour = Integer.parseInt(clock.group("hour"));
        int endHour = Integer.parseInt(end.group("hour"));
        boolean hasBlank = clock.group().charAt(clock.start("offset") - clock.start() - 1) == ' ';
        boolean isPrinted =
                clock.group().startsWith("T") || (clock.group("second") != null && end.group("second") == null);
        boolean isLater = endHour >= startHour || endHour + 24 - startHour <= OFFSET_HOURS_MAX;
        return endHour > OFFSET_HOURS_MAX || (isLater && !hasBlank && !isPrinted);
    }

    private LocalTime timeOf(Matcher clock) {
        int hour = Integer.parseInt(clock.group("hour"));
        if (clock.group("half") != null) {
            if (hour < 1 || hour > 12) {
                throw wrong("is no time; " + EXAMPLES);
            }
            hour = hour % 12 + (clock.group("half").equalsIgnoreCase("p") ? 12 : 0);
        }
        return LocalTime.of(
                hour,
                Integer.parseInt(Objects.toString(clock.group("minute"), "0")),
                Integer.parseInt(Objects.toString(clock.group("second"), "0")),
                Integer.parseInt((Objects.toString(clock.group("fraction"), "") + "000000000").substring(0, 9)));
    }

    private LocalDate date(String text, LocalDate today) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (lower.equals("today") || lower.equals("yesterday")) {
            return lower.equals("today") ? today : today.minusDays(1);
        }
        Matcher date = YEAR_FIRST.matcher(lower);
        if (date.matches()) {
            return LocalDate.of(number(date, 1), number(date, 3), number(date, 4));
        }
        if (date.usePattern(YEAR_LAST).matches()) {
            return withYearLast(number(date, 1), number(date, 3), number(date, 4), date.group(2));
        }
        if (date.usePattern(NAMED_MONTH).matches()) {
            return withNamedMonth(date, today);
        }
        throw wrong(
                text.matches("(.* )?[A-Z]{1,4}T( .*)?")
                        ? "has a short name of a zone, and such names have several meanings; write an offset such as"
                                + " +01:00, or UTC, or a name such as Europe/Berlin"
                        : "is no time; " + EXAMPLES);
    }

    /** With dots, the day comes first in all countries. */
    private LocalDate withYearLast(int first, int second, int year, String separator) {
        if (separator.equals(".") || first > 12 || first == second) {
            return LocalDate.of(year, second, first);
        }
        if (second > 12) {
            return LocalDate.of(year, first, second);
        }
        throw wrong("has two meanings; write " + LocalDate.of(year, second, first) + " or "
                + LocalDate.of(year, first, second));
    }

    /** Without a year, the date is the last such day. */
    private LocalDate withNamedMonth(Matcher date, LocalDate today) {
        boolean isDayFirst = date.group(1) != null;
        String name = date.group(isDayFirst ? 2 : 3).toUpperCase(Locale.ROOT);
        Month month = Stream.of(Month.values())
                .filter(each -> each.name().startsWith(name))
                .findFirst()
                .orElseThrow(() -> wrong("is no time; " + EXAMPLES));
        int day = number(date, isDayFirst ? 1 : 4);
        if (date.group(5) != null) {
            return LocalDate.of(number(date, 5), month, day);
        }
        LocalDate inThisYear = LocalDate.of(today.getYear(), month, day);
        return inThisYear.isAfter(today) ? inThisYear.minusYears(1) : inThisYear;
    }

    private static int number(Matcher matcher, int group) {
        return Integer.parseInt(matcher.group(group));
    }

    private IllegalArgumentException wrong(String problem) {
        return new IllegalArgumentException((option + " '" + typed + "' " + problem).strip());
    }
}
