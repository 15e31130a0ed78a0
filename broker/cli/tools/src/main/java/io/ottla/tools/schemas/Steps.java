package io.ottla.tools.schemas;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.parse.Parser;
import io.ottla.registry.payload.Framed;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Program;
import io.ottla.tools.registry.Subjects;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The steps of {@code ottla schemas}, and what they print. */
record Steps(Subjects subjects, Parser parser, PrintStream out, boolean isJson) {
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t]]");

    void listNames() {
        subjects.names().forEach(this::printLine);
    }

    void list() {
        List<Subjects.Stored> latest = subjects.names().stream()
                .flatMap(name -> subjects.version(SubjectName.parse(name), Subjects.LATEST).stream())
                .toList();
        if (isJson) {
            out.println(CompactJson.of(
                    Map.of("subjects", latest.stream().map(Steps::summaryOf).toList())));
            return;
        }
        int width = latest.stream()
                .mapToInt(one -> one.key().subject().toString().length())
                .reduce("SUBJECT".length(), Math::max);
        String row = "%-" + width + "s  %-8s  %7s  %7s";
        printLine(row.formatted("SUBJECT", "TYPE", "VERSION", "ID"));
        latest.forEach(one -> printLine(row.formatted(
                one.key().subject(), one.schema().type(), one.key().number(), one.id())));
    }

    void show(SubjectName subject, String version) {
        Subjects.Stored stored =
                subjects.version(subject, version).orElseThrow(() -> Subjects.missing(subject, version));
        List<Integer> numbers = subjects.numbers(subject);
        Map<String, Object> facts = summaryOf(stored);
        facts.put("versions", numbers);
        if (!isJson) {
            Program.say(stored.key() + " has the id " + stored.id() + "; the subject's versions are " + numbers);
        }
        printSchema(stored.schema(), facts);
    }

    void show(int id) {
        printSchema(
                subjects.schema(new Framed.Id(id), SubjectName.GLOBAL)
                        .orElseThrow(() -> new FailedException("the registry has no schema with the id " + id)),
                Map.of("id", id));
    }

    /** Standard output gets only the text, so that it can become a file. */
    private void printSchema(Schema schema, Map<String, Object> facts) {
        if (isJson) {
            Map<String, Object> json = new LinkedHashMap<>(facts);
            json.put("schemaType", schema.type());
            json.put("references", List.of());
            schema.putInto(json);
            out.println(CompactJson.of(json));
            return;
        }
        schema.references()
                .forEach(reference -> Program.say(
                        "its import '" + reference.name() + "' is " + reference.target(SubjectName.DEFAULT_CONTEXT)));
        // Control characters can stand only in strings and comments, where all formats read this escape.
        schema.text()
                .lines()
                .forEach(line -> out.println(CONTROL.matcher(line)
                        .replaceAll(found -> "\\\\u"
                                + HexFormat.of().toHexDigits(found.group().charAt(0)))));
    }

    void check(List<Bundle.Member> bundle) {
        print(checked(bundle, new Submission(subjects, parser)));
    }

    void register(List<Bundle.Member> bundle) {
        Submission submission = new Submission(subjects, parser);
        List<Outcome> checked = checked(bundle, submission);
        List<Outcome> done = new ArrayList<>();
        try {
            checked.forEach(outcome -> done.add(submission.register(outcome)));
        } finally {
            print(done);
        }
    }

    /** Ends the command if a file cannot be registered. */
    private List<Outcome> checked(List<Bundle.Member> bundle, Submission submission) {
        List<Outcome> outcomes = new ArrayList<>();
        bundle.forEach(member -> outcomes.add(submission.check(member)));
        if (outcomes.stream().anyMatch(outcome -> !outcome.problems().isEmpty())) {
            print(outcomes);
            boolean isIncompatible =
                    outcomes.stream().anyMatch(outcome -> outcome.state() == Outcome.State.INCOMPATIBLE);
            throw new FailedException((isIncompatible ? "a file is incompatible" : "a subject takes no new version")
                    + "; nothing was registered");
        }
        return outcomes;
    }

    private void print(List<Outcome> outcomes) {
        if (isJson) {
            out.println(CompactJson.of(
                    Map.of("files", outcomes.stream().map(Outcome::json).toList())));
        } else {
            outcomes.forEach(outcome -> outcome.lines().forEach(this::printLine));
        }
    }

    private void printLine(String line) {
        out.println(Program.printable(line));
    }

    private static Map<String, Object> summaryOf(Subjects.Stored stored) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("subject", stored.key().subject());
        json.put("version", stored.key().number());
        json.put("id", stored.id());
        json.put("schemaType", stored.schema().type());
        return json;
    }
}
