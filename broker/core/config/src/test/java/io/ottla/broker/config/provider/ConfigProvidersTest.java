package io.ottla.broker.config.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the replacement of variables in the settings of a node. */
class ConfigProvidersTest {
    private static final String PACKAGE = "org.apache.kafka.common.config.provider.";
    private static final Map<String, String> ENVIRONMENT = Map.of("PASSWORD", "of-env", "HOST", "a$1\\b", "EMPTY", "");

    @TempDir
    private Path folder;

    private Path file;
    private final Map<String, String> given = new LinkedHashMap<>(Map.of(
            "config.providers", "env, file,dir",
            "config.providers.env.class", PACKAGE + "EnvVarConfigProvider",
            "config.providers.file.class", PACKAGE + "FileConfigProvider",
            "config.providers.dir.class", PACKAGE + "DirectoryConfigProvider"));

    @BeforeEach
    void secretsAreInFiles() throws IOException {
        file = Files.writeString(folder.resolve("secrets.properties"), "# users\nmy.key = of-file\nwith\\:colon=c\n");
        Files.writeString(folder.resolve("password"), "of-folder\n");
    }

    private String resolved(String text) {
        given.put("x", text);
        return ConfigProviders.resolve(given, ENVIRONMENT).values().get("x");
    }

    private void assertRefused(String text, String reason) {
        assertThatThrownBy(() -> resolved(text))
                .isInstanceOf(WrongVariableException.class)
                .hasMessage("no value for x: provider " + reason);
    }

    @Test
    void eachProviderReplacesItsVariables() {
        assertThat(resolved("${env:PASSWORD}")).isEqualTo("of-env");
        assertThat(resolved("${file:" + file + ":my.key}")).isEqualTo("of-file");
        assertThat(resolved("${file:" + file + ":with:colon}")).isEqualTo("c");
        assertThat(resolved("${dir:" + folder + ":password}")).isEqualTo("of-folder\n");
    }

    @Test
    void aByteOrderMarkIsNoPartOfAKeyOrPassword() throws IOException {
        Files.writeString(folder.resolve("marked"), "\uFEFFpassword=secret\r\n");

        assertThat(resolved("${file:" + folder + "/marked:password}")).isEqualTo("secret");
        assertThat(resolved("${dir:" + folder + ":marked}")).isEqualTo("password=secret\r\n");
    }

    @Test
    void severalVariablesMayStandWithinOneValue() {
        assertThat(resolved("user=${env:HOST} password=${env:PASSWORD}${env:EMPTY};"))
                .isEqualTo("user=a$1\\b password=of-env;");
    }

    @Test
    void textWithoutAVariableOfAKnownProviderIsKept() {
        assertThat(resolved("${vault:a:b} ${PASSWORD} $env:PASSWORD"))
                .isEqualTo("${vault:a:b} ${PASSWORD} $env:PASSWORD");
    }

    @Test
    void aValueIsNotSearchedForVariables() throws IOException {
        Files.writeString(folder.resolve("password"), "${env:PASSWORD}");

        assertThat(resolved("${dir:" + folder + ":password}")).isEqualTo("${env:PASSWORD}");
    }

    @Test
    void theProvidersOwnKeysAreTakenOut() {
        assertThat(ConfigProviders.resolve(given, ENVIRONMENT).values()).containsOnlyKeys("config.providers");
    }

    @Test
    void aMissingValueIsNamedByItsSettingProviderAndKey() throws IOException {
        Path latin = Files.write(folder.resolve("latin"), new byte[] {'a', '=', (byte) 0xE4});

        assertRefused("${env:OTHER}", "env finds no environment variable OTHER");
        assertRefused("${file:" + file + ":other}", "file finds no key other in " + file);
        assertRefused("${file:/no/file:other}", "file finds no /no/file");
        assertRefused("${file:" + folder + ":other}", "file reads files, and " + folder + " is a folder");
        assertRefused(
                "${file:" + latin + ":a}", "file reads text in UTF-8 only, and " + latin + " holds something else");
        assertRefused("${dir:" + folder + ":other}", "dir finds no file other in " + folder);
        assertRefused("${dir:" + file + ":a}", "dir reads files in folders, and " + file + " is no folder");
    }

    @Test
    void aVariableInTheWrongFormIsExplained() {
        assertRefused("${env:/path:NAME}", "env takes the name of an environment variable alone, and not /path:NAME");
        assertRefused(
                "${file:password}", "file needs a file and a key in it, as in ${file:/run/secrets/kafka:password}");
        assertRefused(
                "${dir:password}", "dir needs a folder and a file in it, as in ${directory:/run/secrets:password}");
    }

    @Test
    void aFolderGivesOnlyItsOwnFiles() throws IOException {
        Path below = Files.createDirectory(folder.resolve("below"));

        assertRefused("${dir:" + below + ":../password}", "dir finds no file ../password in " + below);
        assertRefused("${dir:" + below + ":" + file + "}", "dir finds no file " + file + " in " + below);
        assertRefused("${dir:" + folder + ":below}", "dir finds no file below in " + folder);
    }

    @Test
    void namesOutsideTheAllowlistAreNotRead() {
        given.put("config.providers.env.param.allowlist.pattern", "KAFKA_.*|HOST|PASS");

        assertThat(resolved("${env:HOST}")).isEqualTo("a$1\\b");
        assertRefused(
                "${env:PASSWORD}", "env may not read the environment variable PASSWORD, by its allowlist.pattern");
    }

    @Test
    void filesOutsideTheAllowedPathsAreNotRead() throws IOException {
        Path allowed = Files.createDirectory(folder.resolve("allowed"));
        Files.writeString(allowed.resolve("inside"), "a=b");
        Path link = Files.createSymbolicLink(allowed.resolve("link"), file);
        given.put("config.providers.file.param.allowed.paths", "/proc/self," + allowed);
        given.put("config.providers.dir.param.allowed.paths", allowed.toString());

        assertThat(resolved("${file:" + allowed + "/inside:a}")).isEqualTo("b");
        assertThat(resolved("${dir:" + allowed + ":inside}")).isEqualTo("a=b");
        assertRefused("${file:" + file + ":my.key}", "file may not read " + file + ", by its allowed.paths");
        assertRefused("${file:" + link + ":my.key}", "file may not read " + link + ", by its allowed.paths");
        assertRefused("${dir:" + allowed + ":link}", "dir may not read " + link + ", by its allowed.paths");
        assertRefused(
                "${dir:" + allowed + "/..:password}", "dir may not read " + allowed + "/.., by its allowed.paths");
    }

    @Test
    void aForeignClassIsRefusedWithoutAHostOfPlugins() {
        given.put("config.providers.env.class", "com.example.Vault");

        assertThatThrownBy(() -> resolved("${env:A}"))
                .hasMessageStartingWith(
                        "config.providers.env.class names com.example.Vault, but this build of Ottla loads no plug-ins");
    }

    /** If a wrong limit were ignored, the provider could read more than its settings seem to allow. */
    @Test
    void aLimitThatHasNoEffectIsRefused() {
        for (String key : new String[] {"file.param.allowed.path", "env.param.allowed.paths"}) {
            given.put("config.providers." + key, folder.toString());
            assertThatThrownBy(() -> resolved("a")).hasMessageStartingWith("unknown key config.providers." + key);
            given.remove("config.providers." + key);
        }
        for (String path : new String[] {"relative", folder.resolve("missing").toString()}) {
            given.put("config.providers.file.param.allowed.paths", path);
            assertThatThrownBy(() -> resolved("a")).hasMessageContaining("absolute paths that exist");
        }
    }
}
