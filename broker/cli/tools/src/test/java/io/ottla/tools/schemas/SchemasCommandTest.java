package io.ottla.tools.schemas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.option.WrongUseException;
import io.ottla.registry.TestRegistry;
import io.ottla.registry.fake.WordsFormat;
import io.ottla.registry.format.Format;
import io.ottla.registry.parse.Parser;
import io.ottla.registry.rest.RestApi;
import io.ottla.tools.registry.FakeRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command with the registry's real core. Each file has a schema of {@link WordsFormat}, whatever its ending. */
class SchemasCommandTest {
    private static final List<Format> FORMATS =
            List.of(new WordsFormat(), new WordsFormat("JSON"), new WordsFormat("PROTOBUF"));

    private final TestRegistry core = new TestRegistry();
    private final FakeRegistry registry = new FakeRegistry().backedBy(core);
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @BeforeEach
    void useAllFormats() {
        core.api = new RestApi(new Parser(FORMATS), Long.MAX_VALUE);
    }

    @AfterEach
    void stop() {
        registry.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a/order.avsc    | money                  | a/deep/any.avsc    | money
        a/b/order.proto | common/money.proto     | common/money.proto | common/money.proto
        a/order.json    | ../my%20own/money.json | my own/money.json  | my own/money.json
        a/order.json    | money                  | a/by-id.json       | by-id.json
        """)
    void anImportIsFoundAndRegisteredFirstAndOnlyOnce(String file, String name, String imported, String subject)
            throws IOException {
        write(file, "\uFEFForder\r\n@" + name);
        write(imported, "money");

        assertThat(run("check orders ~/" + file)).hasSize(2).allMatch(line -> line.contains(" can be registered "));
        assertThat(core.log).isEmpty();
        assertThat(run("register orders ~/" + file))
                .containsExactly(
                        imported + " is now version 1 of subject '" + subject + "', with the id 1",
                        file + " is now version 1 of subject 'orders', with the id 2");
        assertThat(run("register orders ~/" + file))
                .hasSize(2)
                .allMatch(line -> line.contains(" is already version 1 "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"money", "money note?"})
    void anIncompatibleFileKeepsItsImportsOutToo(String nextImport) throws IOException {
        write("order.avsc", "order @money");
        write("money.avsc", "money");
        run("register orders ~/order.avsc");
        write("order.avsc", "order @money count");
        write("money.avsc", nextImport);

        assertThatThrownBy(() -> run("register orders ~/order.avsc")).hasMessageEndingWith("nothing was registered");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("at count: only the reader has it");
        assertThat(core.log).hasSize(2);

        core.ask("PUT /config", "{'compatibility':'NONE'}");
        assertThat(run("register orders ~/order.avsc").getLast()).contains("is now version 2");
    }

    @ParameterizedTest
    @CsvSource({
        "/mode/orders, READONLY, orders",
        "/mode/orders, IMPORT, orders",
        "/mode, READONLY_OVERRIDE, orders",
        "/mode/orders, READONLY, alias"
    })
    void aModeThatTakesNoNewVersionFailsTheCheck(String path, String mode, String subject) throws IOException {
        write("known.avsc", "order");
        write("order.avsc", "order note?");
        core.register("orders", "order");
        core.ask("PUT /config/alias", "{'alias':'orders'}");
        core.ask("PUT " + path + "?force=true", "{'mode':'" + mode + "'}");

        assertThat(run("check " + subject + " ~/known.avsc").getFirst()).contains("is already");
        assertThatThrownBy(() -> run("check " + subject + " ~/order.avsc"))
                .hasMessageEndingWith("nothing was registered");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("the mode " + mode);
    }

    @Test
    void aRegistryThatHidesItsModesStillChecks() throws IOException {
        write("order.avsc", "order");
        registry.answer("/mode/orders?defaultToGlobal=true", 403, "{}");

        assertThat(run("check orders ~/order.avsc").getFirst()).contains("can be registered");
    }

    @Test
    void anImportWithoutAFileComesFromTheRegistry() throws IOException {
        write("order.avsc", "order @money");
        assertThatThrownBy(() -> run("check :.shop:orders ~/order.avsc"))
                .hasMessageContaining("order.avsc: it refers to 'money'");

        core.register(":.shop:money", "money");
        assertThat(run("register :.shop:orders ~/order.avsc --json"))
                .containsExactly(
                        "{'files':[{'file':'order.avsc','subject':':.shop:orders','state':'registered','version':1,'id':2,'problems':[]}]}");
    }

    @Test
    void twoDefinitionsNeedAChoiceAndACircleIsRefused() throws IOException {
        write("order.avsc", "order @money");
        write("old/money.avsc", "money @order");
        write("new/money.avsc", "money");

        assertThatThrownBy(() -> run("check orders ~/order.avsc"))
                .hasMessageStartingWith("several files define 'money'");
        assertThatThrownBy(() -> run("check orders ~/order.avsc --import-path ~/old"))
                .hasMessageContaining("closes a circle");
        assertThat(run("check orders ~/order.avsc --import-path ~/new").getFirst())
                .startsWith("new/money.avsc");
    }

    @Test
    void subjectsAreListedAndShown() {
        core.register("a%2Fb", "id");
        core.register("a%2Fb", "id note?");

        assertThat(run("list"))
                .containsExactly("SUBJECT  TYPE      VERSION       ID", "a/b      AVRO            2        2");
        assertThat(run("show a/b")).containsExactly("id note?");
        assertThat(run("show --id 1")).containsExactly("id");
        assertThat(run("show a/b 1 --json"))
                .containsExactly(
                        "{'subject':'a/b','version':1,'id':1,'schemaType':'AVRO','versions':[1,2],'references':[],'schema':'id'}");
        assertThatThrownBy(() -> run("show a/b 3")).hasMessageContaining("no version 3 of subject 'a/b'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lsit", "list --all", "show", "show a first", "show a --id 1", "register order.avsc"})
    void aWrongUseAsksNoRegistry(String line) {
        assertThatThrownBy(() -> run(line)).isInstanceOf(WrongUseException.class);
        assertThat(registry.asked()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.AVSC      | {"type": "string"}            | AVRO
        a.json      | {"type": "string"}            | JSON
        a.json      | {"type": "record"}            | AVRO
        a.proto.txt | syntax = "proto3";            | PROTOBUF
        stdin       | {"properties": {"fields":{}}} | JSON
        """)
    void theEndingOrTheTextTellsTheFormat(Path file, String text, Language expected) {
        assertThat(Language.of(file, text)).isEqualTo(expected);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text);
    }

    /** A tilde stands for the folder. The output lacks it, and has apostrophes for quotes. */
    private List<String> run(String line) {
        out.reset();
        List<String> arguments = Stream.of((line + " --schema-registry " + registry.url()).split(" "))
                .map(word -> word.replace("~", folder.toString()))
                .toList();
        SchemasCommand.run(arguments, FORMATS, new PrintStream(out, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8)
                .replace(folder + "/", "")
                .replace('"', '\'')
                .lines()
                .toList();
    }
}
