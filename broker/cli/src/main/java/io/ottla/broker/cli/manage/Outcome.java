package io.ottla.broker.cli.manage;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.provision.Steps;
import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.terminal.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Collects what a command has changed, and what its user must know. For one use. */
public final class Outcome {
    public static final String FORCE = "--force";

    /** The place of each {@link Change}, since no file declares it. */
    static final String PLACE = "the command line";

    private final boolean isForced;
    private final boolean isDryRun;
    private final List<Done> changes = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private JsonObject fields = new JsonObject();
    private Optional<Table> table = Optional.empty();

    /** @param action the name in JSON, as in the result of {@code ottla apply} */
    public record Done(String action, String name, String text) {}

    /**
     * @param isForced true if the user accepts harm
     * @param isDryRun true if the changes are only listed
     */
    public Outcome(boolean isForced, boolean isDryRun) {
        this.isForced = isForced;
        this.isDryRun = isDryRun;
    }

    boolean isDryRun() {
        return isDryRun;
    }

    /** Sets the result's own fields and table, which come before the common parts. */
    void show(JsonObject details, Table rows) {
        fields = details;
        table = Optional.of(rows);
    }

    /** Like {@link #show(JsonObject, Table)}, without a table. */
    void show(JsonObject details) {
        fields = details;
    }

    public Optional<Table> table() {
        return table;
    }

    void done(String action, String name, String text) {
        changes.add(new Done(action, name, text));
    }

    /** Appends to the texts of the changes with these names. */
    void addDetails(Map<String, String> byName) {
        changes.replaceAll(
                done -> new Done(done.action(), done.name(), done.text() + byName.getOrDefault(done.name(), "")));
    }

    public void note(String text) {
        notes.add(text);
    }

    public void problem(String text) {
        problems.add(text);
    }

    /** Notes an effect that needs the user's consent. */
    public void harm(String text) {
        if (isForced) {
            note(text);
        } else if (isDryRun) {
            note(text + "; this needs " + FORCE);
        } else {
            problem(text + "; this needs " + FORCE);
        }
    }

    /** Makes the changes unless there is a problem. Returns those that were made. */
    List<Change> make(BrokerCalls brokers, List<Change> wanted, Function<Change, String> words) throws IOException {
        List<Change> made = new ArrayList<>();
        if (isSuccess() && isDryRun) {
            wanted.forEach(change -> done(change.stage().id(), change.name(), "Would " + change.text()));
        } else if (isSuccess()) {
            Consumer<Change> record = change -> {
                made.add(change);
                done(change.stage().id(), change.name(), words.apply(change));
            };
            Steps.make(brokers, wanted, record).forEach(refusal -> problem(refusal.text()));
        }
        return made;
    }

    public boolean isSuccess() {
        return problems.isEmpty();
    }

    public List<Done> changes() {
        return List.copyOf(changes);
    }

    public List<String> notes() {
        return List.copyOf(notes);
    }

    public List<String> problems() {
        return List.copyOf(problems);
    }

    public JsonObject toJson() {
        return fields.put("applied", isSuccess() && !isDryRun)
                .put(
                        "changes",
                        changes,
                        change -> new JsonObject()
                                .put("action", change.action())
                                .put("name", change.name())
                                .put("text", change.text()))
                .putTexts("problems", problems)
                .putTexts("notes", notes);
    }
}
