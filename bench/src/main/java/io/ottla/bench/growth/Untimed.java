package io.ottla.bench.growth;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** The routes and commands without a case. */
final class Untimed {
    static final Map<String, String> REASONS = reasons();

    private Untimed() {}

    private static Map<String, String> reasons() {
        Map<String, String> reasons = new TreeMap<>();
        add(reasons, "has no size: it prints a fixed text or an id", "help", "version", "completion", "random-uuid");
        add(reasons, "has no size: it works on the installation", "prepare", "image", "package");
        add(reasons, "has no size: it runs a fixed sample", "demo", "cluster");
        add(reasons, "has no size: it writes the first files of one node", "format");
        add(reasons, "has no size: it asks one broker if it is ready", "check");
        add(reasons, "is the broker itself, whose starts bench/compare and bench/volume time", "start");
        add(reasons, "is another name for 'remote restore'", "restore");
        add(
                reasons,
                "has no size: it works on a few lines that one person has typed",
                "profile add",
                "profile list",
                "profile use",
                "profile remove");
        add(
                reasons,
                "has no size: it begins or ends one session",
                "POST /login",
                "POST /logout",
                "GET /sso-begin",
                "GET /sso-finish");
        return Collections.unmodifiableMap(reasons);
    }

    private static void add(Map<String, String> reasons, String reason, String... subjects) {
        for (String subject : subjects) {
            reasons.put(subject, reason);
        }
    }
}
