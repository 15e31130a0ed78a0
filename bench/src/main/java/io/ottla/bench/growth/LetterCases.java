package io.ottla.bench.growth;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The commands and the routes for dead letters. Any record can be a letter that goes to a topic of the user's choice. */
final class LetterCases {
    private static final Pattern NEXT = Pattern.compile("\"next\":\"([0-9:]+)\"");

    private interface Step {
        String from(String position) throws Exception;
    }

    private LetterCases() {}

    static List<Case> all() {
        return List.of(
                new Case("dead-letters list", site -> site.ottla("dead-letters list long")),
                new Case("dead-letters replay", site -> {
                    String letters = CommandCases.newTopic(site);
                    site.ottla("write " + letters + " " + CommandCases.lines(site))
                            .run();
                    return site.ottla("dead-letters replay " + letters + " --to " + CommandCases.newTopic(site));
                }),
                new Case(
                        "GET topics/NAME/letters",
                        site -> allSteps(
                                site, next -> Http.get(site.console() + "/api/topics/long/letters?next=" + next))),
                new Case(
                        "POST topics/NAME/replay",
                        site -> allSteps(
                                site,
                                next -> Http.post(
                                        site.console() + "/api/topics/long/replay",
                                        "{\"to\":\"wide\",\"next\":\"" + next + "\"}"))));
    }

    private static Case.Job allSteps(Site site, Step step) throws Exception {
        site.main();
        return () -> {
            Matcher next = NEXT.matcher(step.from("0:0"));
            while (next.find()) {
                next = NEXT.matcher(step.from(next.group(1)));
            }
        };
    }
}
