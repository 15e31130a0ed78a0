package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.PasswordTrial;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.provision.RetentionPreview;
import io.ottla.broker.provision.Steps;
import io.ottla.broker.provision.Survey;
import io.ottla.broker.provision.format.ResourceFiles;
import io.ottla.broker.provision.format.WrongDeclarationException;
import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.plan.Leftovers;
import io.ottla.broker.provision.plan.NeededMechanisms;
import io.ottla.broker.provision.plan.Plan;
import io.ottla.broker.provision.plan.Problem;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The command {@code ottla apply}: makes a cluster match the resources in files. */
final class ApplyProgram extends ClientCommand {
    private static final Option<List<Path>> FILE = Option.path(
                    "--filename",
                    "FILE",
                    "A file with YAML or JSON, a folder of such files, or - for standard input. May be given many times.")
            .orShort("-f")
            .repeated()
            .required();
    private static final Option<Path> SECRETS =
            Option.path("--secrets", "DIR", "A folder with passwords, each in the file NAME/KEY.");
    private static final Option<Integer> MAX_REPLICAS = Option.integer(
            "--max-replicas", "N", "Lowers replicas and min.insync.replicas to N, for a smaller cluster.");
    private static final Option<Boolean> CHECK =
            Option.flag("--check", "Prints the differences, and exits with 1 if there are any.");
    private static final Option<Boolean> FORCE =
            Option.flag("--force", "Also makes changes that may lose records, move keys or end a protection.");
    private static final Option<Boolean> WAIT =
            Option.flag("--wait", "Tries again until the cluster responds, and has enough brokers.");

    private final InputStream in;

    /** The changes that all attempts have made. */
    private final List<Change> made = new ArrayList<>();

    private String toldWait = "";

    private record Attempt(Plan plan, List<Problem> problems) {
        boolean isWorthRepeating() {
            return !problems.isEmpty() && problems.stream().allMatch(Problem::mayPass);
        }
    }

    ApplyProgram(PrintStream out, PrintStream err) {
        this(System.in, out, err);
    }

    ApplyProgram(InputStream in, PrintStream out, PrintStream err) {
        super(out, err);
        this.in = in;
    }

    @Override
    Usage usage(String name) {
        return client(
                        "Makes topics, users, teams and the settings of groups match those in files.",
                        "Takes Strimzi's KafkaTopic and KafkaUser. Never deletes a topic or a user.")
                .exitCodes("0 success, 1 refused, failed or different, 2 wrong option or file")
                .with(
                        FILE,
                        SECRETS,
                        MAX_REPLICAS,
                        DRY_RUN.describedAs("Prints the changes and lets the cluster check them, but makes none."),
                        CHECK,
                        FORCE,
                        WAIT);
    }

    @Override
    boolean mayChangeCluster(Arguments parsed) {
        return !parsed.has(DRY_RUN) && !parsed.has(CHECK);
    }

    @Override
    int execute(Arguments parsed) throws IOException, InterruptedException {
        int replicasMax = parsed.valueOr(MAX_REPLICAS, Integer.MAX_VALUE);
        if (replicasMax < 1) {
            return fail(ExitCode.WRONG_USE, MAX_REPLICAS + " must be 1 or more");
        }
        List<String> skipped = new ArrayList<>();
        Declared declared = read(parsed, skipped).withReplicasAtMost(replicasMax);
        skipped.forEach(this::say);
        if (declared.isEmpty()) {
            return fail(ExitCode.WRONG_USE, "the files have no KafkaTopic, KafkaUser, KafkaGroup or KafkaTeam");
        }
        Attempt last = parsed.has(WAIT) ? attemptPatiently(declared, parsed) : attempt(declared, parsed);
        ApplyResult result = resultOf(last, parsed);
        output.text(result.lines());
        output.json(() -> result.json().putTexts("skipped", skipped));
        last.problems().forEach(problem -> complain(problem.toString()));
        output.text(List.of(result.verdict()));
        return result.isSuccess() ? ExitCode.OK : ExitCode.FAILED;
    }

    private Declared read(Arguments parsed, List<String> skipped) {
        try {
            ResourceFiles files = new ResourceFiles();
            for (Path path : parsed.all(FILE)) {
                switch (path.toString()) {
                    // An empty variable in a script must not stand for the current folder.
                    case "" -> throw new SettingsException("-f needs the name of a file or a folder");
                    case "-" -> files.add("standard input", in);
                    default -> files.add(path);
                }
            }
            return parsed.has(CHECK)
                    ? files.readWithoutPasswords(skipped::add)
                    : files.read(parsed.value(SECRETS).stream().toList(), skipped::add);
        } catch (WrongDeclarationException e) {
            throw new SettingsException(e.getMessage());
        }
    }

    private Attempt attemptPatiently(Declared declared, Arguments parsed) throws IOException, InterruptedException {
        Patience.Step<Attempt> step = () -> {
            Attempt attempt = attempt(declared, parsed);
            if (attempt.isWorthRepeating()) {
                throw new IOException(attempt.problems().getFirst().toString());
            }
            return attempt;
        };
        return new Patience(ClientClock.REAL, Long.MAX_VALUE).ask(step, passing -> {
            if (!toldWait.equals(passing.getMessage())) {
                toldWait = String.valueOf(passing.getMessage());
                say("Waiting: " + toldWait);
            }
        });
    }

    private Attempt attempt(Declared declared, Arguments parsed) throws IOException {
        try (CommandClient client = connect(parsed)) {
            Survey survey = new Survey(client);
            List<String> notes = new ArrayList<>();
            NeededMechanisms needed = survey.mechanisms(declared, notes::add);
            Plan plan = survey.planToMatch(declared, needed);
            List<Problem> problems = new ArrayList<>(plan.errors());
            notes.addAll(new RetentionPreview(client, ClientClock.REAL.nowMs()).notesOn(plan.changes()));
            Leftovers leftovers = survey.leftovers(declared, notes::add);
            notes.addAll(leftovers.ofDeclaredUsers());
            if (parsed.has(CHECK)) {
                problems.addAll(leftovers.ofFormerLogins());
                problems.addAll(plan.mismatches());
                notes.addAll(leftovers.ofSingleMechanisms(needed));
                return new Attempt(plan.withNotes(notes), problems);
            }
            plan.mismatches().forEach(mismatch -> notes.add(mismatch.text()));
            plan = plan.withoutPasswords(new PasswordTrial(security(parsed), addresses(parsed))::isStored);
            Map<Change, Problem> refused = Steps.check(client, plan.changes());
            problems.addAll(refused.values());
            adviceOnReplicas(client, refused.keySet()).ifPresent(notes::add);
            if (!parsed.has(FORCE)) {
                plan.harms()
                        .forEach(harm ->
                                problems.add(new Problem(harm.place(), harm.text() + "; this needs " + FORCE, false)));
            }
            if (problems.isEmpty() && !parsed.has(DRY_RUN)) {
                problems.addAll(Steps.make(client, plan.changes(), this::noteMade));
            }
            // These hold up no change, since a client needs its new login before the former one can go.
            for (Problem login : leftovers.ofFormerLogins()) {
                if (parsed.has(FORCE)) {
                    notes.add(login.toString());
                } else {
                    problems.add(login);
                }
            }
            return new Attempt(plan.withNotes(notes), problems);
        }
    }

    private static Optional<String> adviceOnReplicas(CommandClient client, Set<Change> refused) throws IOException {
        if (refused.isEmpty()) {
            return Optional.empty();
        }
        int brokers = Topics.named(client, List.of()).brokers().size();
        boolean lacksBrokers = refused.stream()
                .anyMatch(change -> change instanceof Change.CreateTopic create
                        && create.topic().replicas() > brokers);
        return lacksBrokers && brokers > 0
                ? Optional.of("if this cluster gets no more brokers, add " + MAX_REPLICAS + " " + brokers)
                : Optional.empty();
    }

    /** Prints the change at once, since a later request may get no answer. */
    private void noteMade(Change change) {
        made.add(change);
        say(change.text());
    }

    private ApplyResult resultOf(Attempt last, Arguments parsed) {
        Plan plan = last.plan();
        if (parsed.has(CHECK)) {
            return new ApplyResult(ApplyResult.Mode.CHECK, plan, plan.differences(), last.problems());
        }
        return parsed.has(DRY_RUN)
                ? new ApplyResult(ApplyResult.Mode.DRY_RUN, plan, plan.changes(), last.problems())
                : new ApplyResult(ApplyResult.Mode.APPLY, plan, made, last.problems());
    }
}
