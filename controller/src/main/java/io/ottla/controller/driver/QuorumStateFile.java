package io.ottla.controller.driver;

import io.ottla.broker.text.json.Json;
import io.ottla.controller.raft.ElectionState;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.VoterSet;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the file {@code quorum-state}, which records the last election as one line of JSON. Owned by the
 * controller's thread. Version 1 is for dynamic voters:
 *
 * <pre>
 *   {"leaderId":1,"leaderEpoch":2,"votedId":-1,"votedDirectoryId":"AAAAAAAAAAAAAAAAAAAAAA","data_version":1}
 * </pre>
 *
 * Version 0 is for static voters:
 *
 * <pre>
 *   {"clusterId":"","leaderId":1,"leaderEpoch":2,"votedId":-1,"appliedOffset":0,
 *    "currentVoters":[{"voterId":1}],"data_version":0}
 * </pre>
 *
 * Each start reads and writes this file, and loading a JSON parser would delay the start. So the two forms above are
 * templates, and only a text that differs from them, for example by blanks, goes to the parser.
 */
final class QuorumStateFile {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumStateFile.class);
    private static final int NO_NODE = -1;

    private static final Pattern TEMPLATES = Pattern.compile("""
            \\{ (?:"clusterId":"",)?
            "leaderId":(?<leaderId>-?\\d{1,10}),
            "leaderEpoch":(?<leaderEpoch>\\d{1,10}),
            "votedId":(?<votedId>-?\\d{1,10}),
            (?: "votedDirectoryId":"(?<directory>[\\w-]{22})"
              | "appliedOffset":0, "currentVoters":\\[ (?<voters>(?:\\{"voterId":\\d{1,10}},?){0,100}) ] ),
            "data_version":(?<version>[01]) }
            """, Pattern.COMMENTS);
    private static final Pattern VOTER_ID = Pattern.compile("\\d+");

    private final Disk disk;
    private final Path file;

    QuorumStateFile(Disk disk, Path file) {
        this.disk = disk;
        this.file = file;
    }

    /**
     * Reads the last election of a quorum with a single voter. A damaged file counts as missing. This is safe: the
     * voter can have voted only for itself, and the log shows the last epoch.
     */
    ElectionState read() throws IOException {
        return read(QuorumStateFile::electionState).orElse(ElectionState.INITIAL);
    }

    /**
     * Reads the last election of a quorum with several voters.
     *
     * @throws IOException when the file is damaged. Without its content, this node could vote twice in one epoch
     */
    ElectionState readIntact() throws IOException {
        Optional<ElectionState> state = read(QuorumStateFile::electionState);
        if (state.isEmpty() && disk.exists(file)) {
            throw new IOException(file + " is damaged, and no longer tells whom this node has voted for. Start this"
                    + " node as a new one, with an empty log directory");
        }
        return state.orElse(ElectionState.INITIAL);
    }

    /** Tells if the file exists, and is undamaged. */
    boolean isIntact() throws IOException {
        return read(QuorumStateFile::electionState).isPresent();
    }

    /** The ids of the static voters in the file. Empty for dynamic voters, and when the file is missing or damaged. */
    List<Integer> readVoters() throws IOException {
        return read(QuorumStateFile::voters).orElse(List.of());
    }

    private <T> Optional<T> read(Function<Map<String, Object>, T> meaning) throws IOException {
        Optional<ByteBuffer> content = AtomicFile.read(disk, file);
        if (content.isEmpty()) {
            return Optional.empty();
        }
        String text = StandardCharsets.UTF_8.decode(content.get()).toString();
        try {
            return Optional.of(meaning.apply(fieldsOf(text)));
        } catch (Json.InvalidJsonException | IllegalArgumentException | ArithmeticException damage) {
            LOG.warn("{} is damaged: {}", file, damage.getMessage());
            return Optional.empty();
        }
    }

    private static Map<String, Object> fieldsOf(String text) throws Json.InvalidJsonException {
        Matcher template = TEMPLATES.matcher(text);
        if (!template.matches()) {
            return Json.object(text);
        }
        Map<String, Object> fields = new HashMap<>();
        for (String name : List.of("leaderId", "leaderEpoch", "votedId")) {
            fields.put(name, Long.valueOf(template.group(name)));
        }
        fields.put("data_version", Long.valueOf(template.group("version")));
        fields.put("votedDirectoryId", template.group("directory"));
        List<Object> voters = new ArrayList<>();
        for (Matcher id = VOTER_ID.matcher(Objects.toString(template.group("voters"), "")); id.find(); ) {
            voters.add(Map.of("voterId", Long.valueOf(id.group())));
        }
        fields.put("currentVoters", voters);
        return fields;
    }

    private static List<Integer> voters(Map<String, Object> fields) {
        List<Integer> ids = new ArrayList<>();
        if (fields.get("currentVoters") instanceof List<?> voters) {
            for (Object voter : voters) {
                ids.add(number(voter, "voterId"));
            }
        }
        return ids;
    }

    private static ElectionState electionState(Map<String, Object> fields) {
        int version = number(fields, "data_version");
        if (version < 0 || version > 1) {
            throw new IllegalArgumentException("unknown data_version " + version);
        }
        int leaderId = number(fields, "leaderId");
        int votedId = number(fields, "votedId");
        Uuid votedDirectory =
                version == 0 ? Uuid.ZERO : Uuid.parse(fields.get("votedDirectoryId") instanceof String id ? id : "");
        return new ElectionState(
                number(fields, "leaderEpoch"),
                leaderId == NO_NODE ? OptionalInt.empty() : OptionalInt.of(leaderId),
                votedId == NO_NODE ? Optional.empty() : Optional.of(new ReplicaKey(votedId, votedDirectory)));
    }

    private static int number(Object object, String name) {
        if (object instanceof Map<?, ?> fields && fields.get(name) instanceof Long number) {
            return Math.toIntExact(number);
        }
        throw new IllegalArgumentException("no number in the field " + name);
    }

    /** Replaces the file atomically and syncs it. */
    void write(ElectionState state, VoterSet voters, short kraftVersion) throws IOException {
        int leaderId = state.leaderId().orElse(NO_NODE);
        int votedId = state.votedFor().map(ReplicaKey::id).orElse(NO_NODE);
        String election = "\"leaderId\":" + leaderId + ",\"leaderEpoch\":" + state.epoch() + ",\"votedId\":" + votedId;
        String json;
        if (kraftVersion == 0) {
            StringJoiner ids = new StringJoiner(",", "[", "]");
            for (int id : voters.ids()) {
                ids.add("{\"voterId\":" + id + "}");
            }
            json = "{\"clusterId\":\"\"," + election + ",\"appliedOffset\":0,\"currentVoters\":" + ids
                    + ",\"data_version\":0}";
        } else {
            Uuid votedDirectory = state.votedFor().map(ReplicaKey::directoryId).orElse(Uuid.ZERO);
            json = "{" + election + ",\"votedDirectoryId\":\"" + votedDirectory + "\",\"data_version\":1}";
        }
        AtomicFile.replace(disk, file, ByteBuffer.wrap(json.getBytes(StandardCharsets.UTF_8)));
    }
}
