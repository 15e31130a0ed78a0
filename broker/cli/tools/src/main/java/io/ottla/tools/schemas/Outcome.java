package io.ottla.tools.schemas;

import io.ottla.tools.registry.Subjects;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What has become of one file.
 *
 * @param stored its version, if the registry has it
 * @param problems sentences on why it is incompatible or refused
 */
record Outcome(Bundle.Member member, State state, Optional<Subjects.Stored> stored, List<String> problems) {
    enum State {
        UNCHANGED,
        COMPATIBLE,
        INCOMPATIBLE,
        /** Compatible, but the subject's mode takes no new version. */
        REFUSED,
        REGISTERED
    }

    List<String> lines() {
        String place = stored.map(version -> version.key() + ", with the id " + version.id())
                .orElse("subject '" + member.subject() + "'");
        String verdict = switch (state) {
            case UNCHANGED -> " is already ";
            case COMPATIBLE -> " can be registered under ";
            case INCOMPATIBLE -> " is incompatible with ";
            case REFUSED -> " cannot be registered under ";
            case REGISTERED -> " is now ";
        };
        return Stream.concat(
                        Stream.of(member.file().path() + verdict + place),
                        problems.stream().map(problem -> "  " + problem))
                .toList();
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("file", member.file().path().toString());
        json.put("subject", member.subject());
        json.put("state", state.name().toLowerCase(Locale.ROOT));
        json.put("version", stored.map(version -> version.key().number()).orElse(null));
        json.put("id", stored.map(Subjects.Stored::id).orElse(null));
        json.put("problems", problems);
        return json;
    }
}
