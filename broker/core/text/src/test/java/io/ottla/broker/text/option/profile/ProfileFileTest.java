package io.ottla.broker.text.option.profile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The file of profiles may be edited by hand, in any editor. */
class ProfileFileTest {
    private static final String LOGIN = "/it's a $(touch x) `y`#.conf";
    private static final String TEXT =
            "use = prod\n\n[qa]\nbootstrap-server = q:1\n[prod]\nbootstrap-server = a:1,b:2\n" + "command-config = "
                    + LOGIN + "\n";

    @TempDir
    private Path folder;

    static Stream<Object[]> edited() {
        return Stream.of(
                        TEXT.getBytes(UTF_8),
                        TEXT.strip().getBytes(UTF_8),
                        ("\uFEFF" + TEXT.replace("\n", "\r\n")).getBytes(UTF_8),
                        ("\uFEFF" + TEXT.replace("\n", "\r\n")).getBytes(UTF_16LE),
                        ("\uFEFF" + TEXT).getBytes(UTF_16BE),
                        TEXT.replace("\n", "\r").getBytes(UTF_8),
                        TEXT.replace("\n", " \t# a note\n\t").getBytes(UTF_8),
                        TEXT.replace(" = ", "\u00A0:\t").replace(",", ", ").getBytes(UTF_8),
                        TEXT.replaceAll("= (.*)", "=\"$1\"").getBytes(UTF_8),
                        TEXT.replace("boot", "BOOT").replace("[", "[ ").getBytes(UTF_8))
                .map(bytes -> new Object[] {bytes});
    }

    private Profiles save(byte[] bytes) throws Exception {
        return new Profiles(Files.write(folder.resolve("profiles"), bytes), Map.of());
    }

    @Test
    void aWrongEncodingNamesTheFileOnce() throws Exception {
        Profiles profiles = save("# Müller".getBytes(ISO_8859_1));

        assertThatThrownBy(profiles::read).hasMessageStartingWith("cannot read " + profiles.path() + ": line 1 is not");
    }

    @ParameterizedTest
    @MethodSource("edited")
    void eachSpellingGivesTheSameProfile(byte[] bytes) throws Exception {
        ProfileFile file = save(bytes).read();

        assertThat(file.used()).contains("prod");
        assertThat(file.profiles().getLast()).isEqualTo(new Profile("prod", "a:1,b:2", Optional.of(LOGIN)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[a]~bootstrap-server=a:1~[b~command-config=x | line 3: expected",
                "[a]~bootstrap-server=a:1~~[a]                | line 4: the profile a is there twice",
                "~[a]~command-config=x                        | line 2: the profile a has no bootstrap-server",
                "[a]~bootstrap-server=a                       | line 2: an address has",
                "[a]~bootstrap-server=a\33[2J:1               | line 2: expected",
                "[a b]                                        | line 1: a name has",
                "use=$(x)                                     | line 1: a name has",
                "bootstrap-server=a:1                         | line 1: expected",
                "[a]~bootstrap-server=a:1~use=a               | line 3: expected"
            })
    void aWrongLineIsNamed(String lines, String problem) throws Exception {
        Profiles profiles = save(lines.replace("~", "\r\n").getBytes(UTF_8));

        assertThatThrownBy(profiles::read).hasMessageStartingWith(profiles.path() + ", " + problem);
    }
}
