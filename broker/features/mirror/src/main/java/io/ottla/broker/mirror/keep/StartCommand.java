package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.text.ShellWord;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the command that widens a user's choice. It repeats all options, since a start replaces the whole choice. */
record StartCommand(String source, MirrorChoice choice) {
    String withTopics(Collection<String> names) {
        return write(names, choice.acls());
    }

    /** @param mirrors the topics to name if the choice has none any more */
    String withAcls(Collection<String> mirrors) {
        return write(choice.topics().isPresent() ? List.of() : mirrors, true);
    }

    private String write(Collection<String> names, boolean acls) {
        // A dot in brackets needs no backslash, which shells read in different ways.
        String topics = Stream.concat(choice.topics().stream(), names.stream().map(name -> name.replace(".", "[.]")))
                .collect(Collectors.joining("|"));
        return "ottla mirror start " + source + " --topics " + ShellWord.of(topics)
                + (choice.groups().equals(MirrorChoice.ALL_GROUPS) ? "" : " --groups " + ShellWord.of(choice.groups()))
                + (acls ? " --acls" : "")
                + (choice.bytesPerSecond().isPresent()
                        ? " --throttle " + choice.bytesPerSecond().getAsLong()
                        : "");
    }
}
