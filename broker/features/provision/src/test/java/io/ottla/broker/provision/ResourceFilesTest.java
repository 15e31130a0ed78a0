package io.ottla.broker.provision;

import static io.ottla.broker.provision.Resources.SCRAM;
import static io.ottla.broker.provision.Resources.read;
import static io.ottla.broker.provision.Resources.secret;
import static io.ottla.broker.provision.Resources.topic;
import static io.ottla.broker.provision.Resources.user;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.peer.client.Topics.NewTopic;
import io.ottla.broker.provision.format.ResourceFiles;
import io.ottla.broker.provision.format.WrongDeclarationException;
import io.ottla.broker.provision.plan.AclWords;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files are read as people and their tools write them, and a wrong one is refused with its line. */
class ResourceFilesTest {
    @TempDir
    private Path folder;

    private static String exampleOfManual() throws IOException {
        return Files.readString(Checkout.root().resolve("docs/provisioning.md")).split("```(yaml\n)?", -1)[3];
    }

    @Test
    void theExampleOfTheManualDeclaresAllItsParts() throws IOException {
        Declared declared = read(exampleOfManual() + secret("007"));

        assertThat(declared.topics().getFirst().toCreate())
                .isEqualTo(new NewTopic("orders", 3, -1, Map.of("retention.ms", "2592000000")));
        Declared.User shop = declared.users().getFirst();
        assertThat(shop.password().orElseThrow().text()).isEqualTo("007");
        assertThat(shop.quotas()).contains(Map.of("producer_byte_rate", 1048576.0));
        assertThat(shop.acls().orElseThrow())
                .map(AclWords::of)
                .containsExactly(
                        "allow User:shop to Read on the topic orders",
                        "allow User:shop to Write on the topic orders",
                        "allow User:shop to Read on each group that begins with shop-");
        assertThat(declared.groups().getFirst().config()).contains(Map.of("share.auto.offset.reset", "earliest"));
        assertThat(declared.toString()).doesNotContain("007");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void joinedFilesFromWindowsMeanTheSame(String encoding) throws IOException {
        String secret = secret("gr\u00fcn\u00a0x");
        String saved = ("\uFEFF" + exampleOfManual() + "\uFEFF" + secret + "\u001a").replace("\n", "\r\n");

        assertThat(read(saved.getBytes(Charset.forName(encoding)))).isEqualTo(read(exampleOfManual() + secret));
    }

    @Test
    void aLongFileMayHaveAnyLettersAnywhere() {
        String password = "\uD83D\uDE00x".repeat(3_000);

        assertThat(read(user("a", SCRAM) + secret(password))
                        .users()
                        .getFirst()
                        .password()
                        .orElseThrow()
                        .text())
                .isEqualTo(password);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            6.048e+08           | 604800000
            "1e+06"             | 1000000
            6.048E8             | 604800000
            9223372036854775807 | 9223372036854775807
            0.50                | 0.50
            1e5                 | 1e5
            no                  | no
            [compact, delete]   | compact,delete
            """)
    void textsStayAsWrittenButForExponents(String written, String value) {
        assertThat(read(topic("a", "config: {k: " + written + "}"))
                        .topics()
                        .getFirst()
                        .config())
                .contains(Map.of("k", value));
    }

    @Test
    void aListMayShareSettingsByAnchors() {
        Declared declared = read("""
                kind: List
                items:
                  - &first {apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: a}, spec: &spec {partitions: 2}}
                  - {spec: {<<: *spec, topicName: B_}, <<: *first, status: {any: thing}}
                """);

        assertThat(declared.topics())
                .map(Declared.Topic::toCreate)
                .containsExactly(new NewTopic("a", 2, -1, Map.of()), new NewTopic("B_", 2, -1, Map.of()));
    }

    @Test
    void aFolderGivesItsResourcesAndPasswords() throws IOException {
        Files.writeString(folder.resolve("a.YML"), user("a", SCRAM) + user("a", "authentication: {type: tls}"));
        Files.writeString(folder.resolve("b.json"), "{\n\t\"kind\":\t\"KafkaConnector\"\n}");
        Files.writeString(
                folder.resolve("c.yaml"),
                topic("__consumer_offsets", "") + topic("c, annotations: {strimzi.io/managed: 'false'}", ""));
        Files.writeString(folder.resolve(".hidden.yaml"), "[");
        Files.writeString(folder.resolve("kustomization.yaml"), "resources: [c.yaml]");
        Files.writeString(Files.createDirectory(folder.resolve("logins")).resolve("shop"), "\uFEFF pass \r\n");
        List<String> skipped = new ArrayList<>();

        Declared declared = new ResourceFiles().add(folder).read(List.of(folder), skipped::add);

        assertThat(declared.topics()).isEmpty();
        assertThat(skipped).hasSize(3).first().asString().contains("b.json, line 1", "KafkaConnector");
        assertThat(declared.users()).map(Declared.User::name).containsExactly("a", "CN=a");
        assertThat(declared.users().getFirst().password().orElseThrow().text()).isEqualTo(" pass ");
    }

    static Stream<List<String>> wrongResources() {
        return Stream.of(
                List.of(topic("b", "partition: 3"), "did you mean partitions?"),
                List.of(topic("b", "partitions: 0"), "a whole number from 1"),
                List.of(topic("b", "replicas: 65537"), "to 32767"),
                List.of(topic("b", "config: {k: 1, k: 2}"), "k is already set"),
                List.of(topic("b", "config: {k: }"), "k must have a single value"),
                List.of(topic("b", "config: {k: 9.223372036854776e+18}"), "may have been rounded"),
                List.of(topic("b", "topicName: a"), "already declared in f, line 1"),
                List.of(topic("b c", ""), "Topic name is invalid"),
                List.of(topic("b", "").replace("KafkaTopic", "kafkatopic"), "did you mean KafkaTopic?"),
                List.of(topic("b", "").replace("/v1", "/v9"), "apiVersion cannot be"),
                List.of("--- {kind: \uFF2B\uFF41\uFF46kaTopic}", "kind cannot be"),
                List.of("--- {spec:\u00a0{}}", "no-break spaces"),
                List.of(user("b\u200b"), "invisible character"),
                List.of(user("b", "authorization: {type: simple}"), "lacks the field acls"),
                List.of(user("b", "quotas: {producerByteRate: 1MB}"), "a number above 0"),
                List.of(user("b", "authentication: {type: scram-sha-512, password: hush}"), "must name a Secret"),
                List.of(user("b", SCRAM), "there is no Secret logins"),
                List.of(user("b", SCRAM.replace("logins", "..")), "cannot begin with"),
                List.of(user("b", SCRAM) + secret("''"), "is empty"),
                List.of(
                        secret("hush").replace("kind:", "sops: {version: 3}, kind:") + user("b", SCRAM),
                        "encrypted by SOPS"),
                List.of(user("b").replace("kind:", "sops: {version: 3}, kind:"), "encrypted by SOPS"),
                List.of(secret("*hush "), "in quotes"),
                List.of(secret("!hush "), "in quotes"),
                List.of(secret("!hush!x "), "not YAML"),
                List.of(secret("\"\\uhush\""), "not YAML"),
                List.of(secret("hush\1"), "control characters"),
                List.of("--- " + "[".repeat(500), "nested too deeply"),
                List.of(
                        "--- [&a [" + "x,".repeat(200) + "], &b [" + "*a ,".repeat(200) + "], " + "*b ,".repeat(200)
                                + "]",
                        "too many values"));
    }

    @Test
    void aZeroByteIsRefusedWithItsFileAndLine() {
        assertThatThrownBy(() -> read(topic("a", "") + secret("hush\0")))
                .hasMessageStartingWith("f: line 2 has a zero byte")
                .hasMessageNotContaining("hush");
    }

    @Test
    void aSecretWhoseKindIsEncryptedTooIsNotTakenForMissing() {
        assertThatThrownBy(() -> read(user("b", SCRAM) + "--- {kind: 'ENC[AES256_GCM,data:x]', sops: {version: 3}}"))
                .hasMessageContaining("encrypted by SOPS");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("wrongResources")
    void aWrongResourceIsRefusedWithItsLineAndWithoutSecrets(List<String> textAndReason) {
        assertThatThrownBy(() -> read(topic("a", "") + textAndReason.getFirst()))
                .isInstanceOf(WrongDeclarationException.class)
                .hasMessageStartingWith("f, line 2: ")
                .hasMessageContaining(textAndReason.getLast())
                .hasMessageNotContaining("hush");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ENC[AES256_GCM,data:hush,iv:AA==,tag:AA==,type:str]",
                "{\"data\": \"ENC[AES256_GCM,data:hush]\"}",
                "ENC[PKCS7,hush]",
                "ENC(hush)",
                "EJ[1:hush:a:b]",
                "{cipher}hush",
                "$ANSIBLE_VAULT;1.1;AES256\nhush\n",
                "-----BEGIN AGE ENCRYPTED FILE-----\nhush",
                "-----BEGIN PGP MESSAGE-----\nhush",
                "vault:v1:hush",
                "vault:secret/data/a#hush",
                "ref+awssecrets://hush",
                "op://a/b/hush",
                "<path:secret/data/a#hush>",
                "<hush | base64encode>",
                "${hush}",
                "${A:=hush}\n",
                "$(hush)",
                "$SHOP_PASSWORD",
                "$APP1_PASSWORD",
                "$shop_password",
                "${A}${hush}",
                "<%= ENV[hush] %>",
                "__SHOP_PASSWORD__",
                "%SHOP_PASSWORD%",
                "{{ .Values.hush }}",
                "${{ secrets.hush }}",
                "#{hush}#",
                "((hush))"
            })
    void cipherTextsAndPlaceholdersAreNoPasswords(String text) throws IOException {
        String plain = secret("'" + text + "'");
        String encoded = secret(Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
        Files.writeString(Files.createDirectory(folder.resolve("logins")).resolve("shop"), text);

        for (String secret :
                List.of(plain, plain.replace("stringData", "data"), encoded.replace("stringData", "data"), "")) {
            Path file = Files.writeString(folder.resolve("a.yaml"), user("a", SCRAM) + secret);
            assertThatThrownBy(() -> new ResourceFiles().add(file).read(List.of(folder), skipped -> {}))
                    .hasMessageMatching(".*the password in logins/shop is (encrypted|a placeholder).*")
                    .hasMessageNotContaining("hush");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"$ECRET", "pa${s}word", "<x7!k%Q>", "ENCORE[1]", "vault:7", "{{x"})
    void aPasswordMayHaveTheSignsOfAPlaceholder(String text) {
        assertThat(read(user("a", SCRAM) + secret("'" + text + "'"))
                        .users()
                        .getFirst()
                        .password()
                        .orElseThrow()
                        .text())
                .isEqualTo(text);
    }
}
