package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;

/** A file of the console's page, from the jar. */
record PageFile(String type, byte[] content) {
    private static final String PAGE = "/console.html";
    private static final String SCRIPT = "text/javascript; charset=utf-8";

    /** The files of the page, with their types. */
    private static final Map<String, String> FILES = Map.ofEntries(
            Map.entry(PAGE, "text/html; charset=utf-8"),
            Map.entry("/console.css", "text/css; charset=utf-8"),
            Map.entry("/elements.js", SCRIPT),
            Map.entry("/words.js", SCRIPT),
            Map.entry("/requests.js", SCRIPT),
            Map.entry("/forms.js", SCRIPT),
            Map.entry("/rights.js", SCRIPT),
            Map.entry("/login.js", SCRIPT),
            Map.entry("/dialog.js", SCRIPT),
            Map.entry("/actions.js", SCRIPT),
            Map.entry("/graph.js", SCRIPT),
            Map.entry("/history.js", SCRIPT),
            Map.entry("/pages.js", SCRIPT),
            Map.entry("/cluster.js", SCRIPT),
            Map.entry("/hot.js", SCRIPT),
            Map.entry("/traffic.js", SCRIPT),
            Map.entry("/teams.js", SCRIPT),
            Map.entry("/binary.js", SCRIPT),
            Map.entry("/protobuf.js", SCRIPT),
            Map.entry("/payload.js", SCRIPT),
            Map.entry("/sending.js", SCRIPT),
            Map.entry("/differences.js", SCRIPT),
            Map.entry("/subjects.js", SCRIPT),
            Map.entry("/search.js", SCRIPT),
            Map.entry("/grants.js", SCRIPT),
            Map.entry("/access.js", SCRIPT),
            Map.entry("/facts.js", SCRIPT),
            Map.entry("/sharing.js", SCRIPT),
            Map.entry("/topic.js", SCRIPT),
            Map.entry("/group.js", SCRIPT),
            Map.entry("/letters.js", SCRIPT),
            Map.entry("/bin.js", SCRIPT),
            Map.entry("/console.js", SCRIPT));

    /**
     * Tells if a path needs no login. The files hold no facts, and a browser needs them to show the form. A script that
     * asks for the page itself is asked for its login.
     *
     * @param accept the header {@code Accept}; null if the request has none
     */
    static boolean isPublic(String path, String accept) {
        String name = nameOf(path);
        return name.equals(PAGE) ? accept != null && accept.contains("text/html") : FILES.containsKey(name);
    }

    private static String nameOf(String path) {
        return path.equals("/") ? PAGE : path;
    }

    static PageFile read(String method, String path) throws IOException, Refusal {
        if (!method.equals("GET") && !method.equals("HEAD")) {
            throw new Refusal(405, "only GET is allowed here");
        }
        String name = nameOf(path);
        String type = FILES.get(name);
        if (type == null) {
            throw Refusal.notFound("there is no such page");
        }
        try (InputStream file = PageFile.class.getResourceAsStream(name.substring(1))) {
            return new PageFile(type, file.readAllBytes());
        }
    }
}
